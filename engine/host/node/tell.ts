import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { createJournal } from '../../adapters/prisma/journal'
import { recoverSigner } from '../../adapters/vault/keys'
import { type OwnerAct, type SignedAct, signedActSchema, startsRun } from '../../protocol/deploy/act'
import { notifyNodeOfAct } from '../../runtime/member/recovery/notify'
import { parseKnown } from '../../workflow/bundle/unknown-parts'
import type { NodeFolder } from './folder'
import { withJournalUrl } from './journal-url'
import { readSettings } from './settings'

/** Signed acts are near the top of every document that has them. The limit keeps the search out of recorded responses. */
const MAX_DEPTH = 4

const embeddedActSchema = signedActSchema.strip()

function searchActs(value: unknown, depth: number): SignedAct[] {
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return []
  const signed = 'act' in value && 'signature' in value && parseKnown(embeddedActSchema, value).data
  return signed ? [signed] : Object.values(value).flatMap((inner) => searchActs(inner, depth + 1))
}

/**
 * Finds the owner’s signed acts in a document, oldest first: a bare act, an API request or response, or a run’s evidence. Acts that only
 * start a run are left out. @throws {Fault} `act_unfit` if none is left; `upgrade_needed`.
 */
export function findActs(document: unknown): SignedAct[] {
  const found = searchActs(document, 0)
  const acts = new Map(found.filter(({ act }) => !startsRun(act)).map((signed) => [signed.signature, signed]))
  if (acts.size > 0) return [...acts.values()].sort((a, b) => a.act.nonce - b.act.nonce)
  throw new Fault('act_unfit', found.length > 0 ? 'The file’s signed action only starts a run.' : 'The file contains no signed action.', {
    remedy: 'Use a signed pause, resume, close or upgrade as {"act", "signature"}, a deployment from the API, or a run’s evidence.',
  })
}

/** An act that the node has recorded. */
export interface RecordedAct extends Pick<OwnerAct, 'action' | 'nonce'> {
  deployment: Hex
  /** False if the node already knew a newer act. */
  isNewest: boolean
}

/** Records acts in the node’s journal, whether or not the node is running. @throws {Fault} those of `notifyNodeOfAct`, `node_running`. */
export async function recordActsInJournal(folder: NodeFolder, acts: readonly SignedAct[], migrationsDir: string): Promise<RecordedAct[]> {
  const { instance } = readSettings(folder)
  if (instance === undefined)
    throw new Fault('deployment_unknown', 'This node has never connected to an installation, so it serves no deployment.', {
      remedy: 'Check that --dir names the right node.',
    })
  return withJournalUrl(folder, { command: 'tell', migrationsDir }, async (url) => {
    const journal = createJournal(url, 1)
    const deps = { journal, clock: systemClock, recover: recoverSigner, node: { signer: folder.signer } }
    try {
      const recorded: RecordedAct[] = []
      for (const signed of acts)
        recorded.push({ action: signed.act.action, nonce: signed.act.nonce, ...(await notifyNodeOfAct(signed, deps)) })
      return recorded
    } finally {
      await journal.close()
    }
  })
}
