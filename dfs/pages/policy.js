// Storage policies say on which kinds of disks replicas lie, and erasure coding policies whether cold files keep them.
import { ask } from './dialog.js';
import { nameOf } from './paths.js';
import { get, post, put } from './webhdfs.js';

// "ONE_SSD: the first replica on SSD, the others on DISK"
export const policyText = ({ name, storageTypes: [first, others] }) =>
  `${name}: ${others ? `the first replica on ${first}, the others on ${others}` : `all replicas on ${first}`}`;

export async function changePolicy(path, status, after) {
  const { BlockStoragePolicies } = await get('/', 'GETALLSTORAGEPOLICY');
  const policies = BlockStoragePolicies.BlockStoragePolicy;
  return ask({
    title: `Storage policy of ${nameOf(path) || '/'}`, button: 'Change',
    fields: [
      { name: 'storagepolicy', label: 'Which disks new replicas go to', value: policies.find(({ id }) => id === status.storagePolicy)?.name ?? '',
        options: [['', 'As the folder above has it'], ...policies.map((policy) => [policy.name, policyText(policy)])] },
      { name: 'move', label: 'Move the replicas that there are, too', type: 'checkbox', value: false },
    ],
    act: async ({ storagepolicy, move }) => {
      if (storagepolicy) await put(path, 'SETSTORAGEPOLICY', { storagepolicy });
      else await post(path, 'UNSETSTORAGEPOLICY');
      if (move) await put(path, 'SATISFYSTORAGEPOLICY');
      after(path);
    },
  });
}

const kErasurePolicies = {
  'RS-3-2': 'cold files take 1.67 times their size and survive 2 failures',
  'RS-6-3': 'cold files take 1.5 times their size and survive 3 failures',
  REPLICATION: 'files keep their replicas',
};
const erasureChoice = (name) => (name in kErasurePolicies ? `${name}: ${kErasurePolicies[name]}` : name);

// Returns null if no policy is set at or above the path.
export const erasureText = ({ name, directory }, path) =>
  (directory ? `${erasureChoice(name)}${directory === path ? '' : ` (set on ${directory})`}` : null);

export async function changeErasurePolicy(path, after) {
  const { ErasurePolicy: { name, directory } } = await get(path, 'GETERASUREPOLICY');
  const own = directory === path ? name : '';
  return ask({
    title: `Erasure coding of ${nameOf(path) || '/'}`, button: 'Change',
    text: 'Files are encoded in the background once they are older than ec.min_age. RS-3-2 needs 6 nodes, and RS-6-3 needs 10.',
    fields: [{ name: 'policy', label: 'How cold files are stored', value: own,
      options: [['', 'As the folder above has it'], ...Object.keys(kErasurePolicies).map((key) => [key, erasureChoice(key)])] }],
    act: async ({ policy }) => {
      if (policy) await put(path, 'SETERASUREPOLICY', { policy });
      else if (own) await post(path, 'UNSETERASUREPOLICY');
      after(path);
    },
  });
}
