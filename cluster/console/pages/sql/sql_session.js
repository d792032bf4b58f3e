// The connection of one of the editor's tabs to the gateway: it runs scripts, follows them to their end, and knows the state of the transaction.
import { get, post, release } from './sql_api.js';

const kWaitMs = 400, kRetryMs = 1000, kMaxAttempts = 10;

export class Session {
  // Takes what suspend() has returned on an earlier page.
  constructor({ id = null, runId = null, transaction = 'idle' } = {}) {
    Object.assign(this, { id, runId, transaction, running: false });
  }

  get inTransaction() { return this.transaction === 'open' || this.transaction === 'failed'; }

  get isBusy() { return this.running || this.inTransaction; }

  // A page cannot tell whether its user will come back, so only a session that holds up nothing stays open.
  suspend() {
    const { id, runId, transaction } = this;
    if (!this.isBusy) return { id, runId, transaction };
    this.close();
    return { transaction: 'lost' };
  }

  lastRun() { return get(`/runs/${this.runId}`); }

  close() {
    if (this.id) release(`/sessions/${this.id}`);
    this.id = null;
    this.transaction = 'idle';
  }

  // Resolves to the run when it has ended, and calls `progress` with it until then.
  async run(request, progress) {
    Object.assign(this, { running: true, canceled: false, runId: null });
    try {
      this.runId = await this.start(request);
      if (this.canceled) await this.cancel();
      const run = await this.follow(progress);
      this.transaction = run.transaction;
      if (run.transaction === 'lost') this.id = null;
      return run;
    } finally {
      this.running = false;
    }
  }

  async cancel() {
    this.canceled = true;
    if (this.runId) await post(`/runs/${this.runId}/cancel`);
  }

  // A script is never sent to a new session in place of one that has ended: without the old one's transaction and settings it
  // could mean something else.
  async start(request) {
    this.id ??= (await post('/sessions')).session;
    try {
      return (await post(`/sessions/${this.id}/run`, request)).run;
    } catch (error) {
      if (error.status === 0) throw this.lose(error, 'The script may have been run.');
      throw error.status === 404 ? this.lose(error, 'Nothing was run.') : error;
    }
  }

  async follow(progress) {
    for (let failures = 0; ;) {
      try {
        const run = await get(`/runs/${this.runId}`, { wait_ms: kWaitMs });
        if (run.state !== 'running') return run;
        failures = 0;
        progress(run);
      } catch (error) {
        if (error.status === 404 || ++failures === kMaxAttempts) throw this.lose(error, 'It is not known how the script ended.');
        await new Promise((resolve) => { setTimeout(resolve, kRetryMs); });
      }
    }
  }

  lose(error, outcome) {
    this.close();
    this.transaction = 'lost';
    return Object.assign(error, { detail: `${outcome} The next run starts a new session, without this one's transaction, settings and temporary tables.` });
  }
}
