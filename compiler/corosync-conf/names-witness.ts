/** Whether a corosync.conf has a quorum device over the network. Takes any text, even a file that Corosync would refuse. */
export const namesWitness = (conf: string): boolean => /^\s*model:\s*net\s*$/m.test(conf);
