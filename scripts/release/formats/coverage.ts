const domains = (names: string) => names.split(' ').map((name) => `phat.${name}`)
const tables = (names: string) => names.split(' ').map((name) => `table:${name}`)

/** Domains that verifying a file does not show, each with the format whose fixtures the tests cannot use without it. */
const STORED_IN: Readonly<Record<string, string>> = {
  'phat.network/1': 'table:network',
  // Rosters are cached, so this is hashed only the first time that a process verifies such a file.
  'phat.roster/1': 'phat.evidence/1',
  'phat.seal/1': 'table:seal',
  'phat.sealed-secret/1': 'table:seal',
  'phat.secrets-key/1': 'table:secret',
  'phat.worker-faults/1': 'table:instance',
}

/** The formats that have no fixture, by reason. */
export const EXEMPTIONS: Readonly<Record<string, readonly string[]>> = {
  'It names a dry run, a trial or a cache entry, which no later release reads.': domains(
    'check/1 dry-run/1 dry-run-key/1 sample-run/1 stress/1 trial/1 try/1 verified-quote/1',
  ),
  'A key signs it only to reveal its public key, and the signature is discarded.': domains('public-key/1'),
  'A node signs it to use an invitation, and the signature is discarded.': domains('node-join/1'),
  'It only seeds what the simulation does next.': domains('demand/1 equivocation/1 fault-choice/1 fraction/1 governance/1 network-fault/1'),
  'It belongs to the quotes of simulated workers, which are made again on demand.': domains(
    'network-worker/1 program/1 quote/1 quote-nonce/1 vendor-key/1',
  ),
  'It protects a session, which would expire soon after its recording.': domains('owner-session/1 token-id/1'),
  'A node’s checkpoint is only compared after a rollback of its journal, and a recording has one copy of the journal.':
    domains('checkpoint/1'),
  'It only matches a call whose state was not stored with a later one, and the recorded calls store theirs when signed.': domains('work/1'),
  'It needs a processor with Intel TDX.': ['feature:enclaves', ...domains('enclave-claim/1'), ...tables('enclave_claim')],
  'It needs the local Asset Hub, whose state includes a runtime under the GPL.': tables('extrinsic multisig_proposal substrate_account'),
  'It only names a message for its receiver, and no recorded file has that name.': domains('effect/1 greeting/1 notice/1 notices/1'),
  'It needs a store for published files, which the recorder does not serve.': tables('auto_publish publication'),
  'Its rows last only while an overload or a stall does.': tables('chain_stall node_lag fair_turn'),
  'It needs a change of epoch or of operators, and a recording has one of each.': tables('replaced_epoch workers.set_vouch'),
}

/** Returns the formats of a source tree that have neither a fixture nor an exemption. */
export function findUncovered(formats: readonly string[], inFixtures: readonly string[]): string[] {
  const covered = new Set([...inFixtures, ...Object.values(EXEMPTIONS).flat()])
  return formats.filter((format) => !covered.has(STORED_IN[format] ?? format))
}
