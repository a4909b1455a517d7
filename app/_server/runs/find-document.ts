import { Fault, type Hex } from '@/bricks/kit'
import type { StoredDocument } from '@/bricks/kit/storage/upload-request'
import { eventDataSchemas } from '@/engine/core'
import { database } from '../database'

/** Returns the document that a step of a run has stored. Pruning keeps its event. @throws {Fault} `document_unknown`. */
export async function findDocument(run: Hex, step: string): Promise<StoredDocument> {
  const event = await database().event.findFirst({
    where: { runId: run, type: 'effect.done', data: { path: ['node'], equals: step } },
    orderBy: { seq: 'desc' },
  })
  const document = event && eventDataSchemas['effect.done'].parse(event.data).document
  if (document) return document
  throw new Fault('document_unknown', `The run ${run} has stored no document on IPFS or Arweave with the brick “${step}”.`, {
    remedy: 'Check the ids of the run and the brick, or wait until the upload is done.',
  })
}
