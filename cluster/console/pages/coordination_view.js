// The coordination service: its leader, its members and how much it holds.
import { bytes } from './page.js';
import { figures, live, note, notes, show, statusOf, table, tabs } from './live_view.js';
import { rateCharts } from './rate_charts.js';

async function load() {
  const status = await statusOf('coordinator');
  return [
    notes(status.leader ? note('good', `${status.leader} leads, in term ${status.term}.`, `ZooKeeper's clients connect to ${status.client_address}.`)
      : note('bad', 'There is no leader.', 'A majority of the members must run and reach each other. The page Nodes shows which of them answer.'),
    status.metadata_disk_full && note('bad', 'The disk is full.', status.metadata_disk_reason)),
    figures(['znodes', status.znodes], ['data', bytes(status.data_bytes)], ['sessions', status.sessions], ['ephemeral znodes', status.ephemerals],
      ['watches at this member', status.watches]),
    table('Members', [['Member', (one) => one.address], ['Number', (one) => one.number], ['Role', (one) => one.role],
      ['Address for clients', (one) => one.client_address]], status.members, 'This coordinator has not joined a group.'),
  ];
}

show('Coordination', tabs(['/coordination', 'Service'], ['/znodes', 'Znodes']), live(load), rateCharts('coordination_requests'));
