import type { VersionTask } from '../../../interfaces'
import { type VersionStatement, versionStatementDigest } from '../../../protocol/attest/version-statement'
import { termsActRef } from '../../../protocol/deploy/transfer'
import type { NodeDeps } from '../deps'
import { storedKeyChanges } from '../key-changes'

/** Signs what the node’s journal has of a deployment, for an approver who does not trust the installation. */
export async function signVersionAsNode({ deployment: { id }, challenge }: VersionTask, deps: NodeDeps): Promise<VersionStatement> {
  const { signer } = deps.node
  const [terms, newest, keyChanges] = await Promise.all([
    deps.journal.newestAct(id, signer.address, ['deploy', 'upgrade']),
    deps.journal.newestAct(id, signer.address),
    storedKeyChanges(id, deps),
  ])
  // A node records a key change even if its policy refuses the terms, and serves no older version afterwards.
  const keyChange = keyChanges.at(-1)
  const version = keyChange && keyChange.act.nonce > (terms?.act.nonce ?? -1) ? keyChange : terms
  const body = { version: version ? termsActRef(version.act) : null, newestAct: newest ? termsActRef(newest.act) : null }
  return { ...body, signature: signer.sign(versionStatementDigest(id, challenge, body)) }
}
