import { type GovernanceView, governanceSchema } from '../../network/view'
import type { NetworkFigures, OffenceRecord, WorkerEpoch } from '../../world'
import { blockAt } from '../network/pace'
import type { CaseWorld } from './world'

/** The simulated network as it stands. */
export interface NetworkView extends Omit<NetworkFigures, 'blocks'> {
  block: number
  blockMs: number
  /** When the figures were written down. */
  atMs: number
}

/** What a worker did in runs, newest first. */
export interface WorkerView {
  epochs: WorkerEpoch[]
  offences: OffenceRecord[]
}

/** So many offences are listed. */
const maxOffences = 100

export const viewOffences = ({ store }: Pick<CaseWorld, 'store'>): Promise<OffenceRecord[]> => store.offences({ limit: maxOffences })

export async function viewWorker({ store }: Pick<CaseWorld, 'store'>, worker: number): Promise<WorkerView> {
  const [epochs, offences] = await Promise.all([store.workerEpochs(worker), store.offences({ worker, limit: maxOffences })])
  return { epochs, offences }
}

/** What the simulated network has come to; null before it began. */
export async function viewNetwork({ store, clock }: Pick<CaseWorld, 'store' | 'clock'>): Promise<NetworkView | null> {
  const record = await store.network()
  if (!record) return null
  const { blocks: _, ...rest } = record
  return { block: blockAt(record, clock.nowMs()), ...rest }
}

/** The rules of the simulated network as they were at a time, in which block that was, and how the network goes on since. */
export interface StoredGovernance extends GovernanceView {
  atMs: number
  blockMs: number
}

/** How the rules change; null before the network began. */
export async function viewGovernance({ store, clock }: Pick<CaseWorld, 'store' | 'clock'>): Promise<StoredGovernance | null> {
  const [record, stored] = await Promise.all([store.network(), store.governance()])
  if (!record || !stored) return null
  return {
    ...governanceSchema.parse(JSON.parse(stored.content)),
    atMs: stored.atMs,
    block: blockAt(record, clock.nowMs()),
    blockMs: record.blockMs,
  }
}
