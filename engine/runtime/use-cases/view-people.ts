import type { Hex } from 'viem'
import { cities } from '../../network/cities'
import { type Census, type CountedWorker, membersOf, type PoolRow, poolsOf, workerOf } from '../../network/view'
import type { CommitteeRecord, PastWorkerRecord, WorkRecord } from '../../world'
import { createLruCachePerWorld } from '../async/lru-cache'
import { momentFrom, unpackCensus } from '../network/census'
import type { CaseWorld } from './world'

/** A worker of a census with its place in words. */
export interface PlacedWorker extends Omit<CountedWorker, 'city'> {
  city: string
  region: string
}

/** Everybody in the simulated network as last counted. */
export interface PeopleView {
  block: number
  blocksADay: number
  /** When they were counted. */
  atMs: number
  /** Every operator with its pool. What is said of the last day is so since `sinceMs`; null before anything was kept. */
  pools: PoolRow[]
  sinceMs: number | null
  worker(worker: number): PlacedWorker | undefined
  membersOf(pool: number): PlacedWorker[]
}

/** What pages say of one worker besides how it stands. */
export interface WorkerPast {
  /** Of its key; null while it was in no run. */
  address: Hex | null
  past: PastWorkerRecord[]
  committees: CommitteeRecord[]
}

const DAY_MS = 86_400_000
const maxCommittees = 50

type Known = Pick<CaseWorld, 'store'>
const people = createLruCachePerWorld<Promise<PeopleView>>(1)

/** Everybody in the network; null before its first block. Unpacking takes a while, so it is done once for each census. */
export async function viewPeople({ store }: Known): Promise<PeopleView | null> {
  const counted = await store.censusBlock()
  if (!counted) return null
  return people(store).once(`${counted.block}/${counted.atMs}`, async () => {
    const newest = await store.census()
    if (!newest) throw new Error('A census that was there is gone.')
    const { atMs } = newest
    const before = await store.censusAfter(atMs - DAY_MS)
    const census = unpackCensus(newest.content)
    const isBefore = before !== null && before.block < census.block
    return {
      ...{ block: census.block, blocksADay: census.blocksADay, atMs },
      pools: poolsOf(census, isBefore ? momentFrom(before.block, before.past) : undefined),
      sinceMs: isBefore ? before.atMs : null,
      worker: (worker) => placed(workerOf(census, worker)),
      membersOf: (pool) => membersIn(census, pool),
    }
  })
}

export async function viewWorkerPast({ store }: Known, worker: number): Promise<WorkerPast> {
  const [past, committees] = await Promise.all([store.pastWorker(worker), store.committeesOf(worker, maxCommittees)])
  const [newest] = committees
  return { address: newest ? await store.addressIn(newest.lastRun, worker) : null, past, committees }
}

/** What the workers of an operator did in runs; those that were in none are left out. */
export const viewWorkRecords = ({ store }: Known, workers: readonly number[]): Promise<WorkRecord[]> => store.workRecords(workers)

const membersIn = (census: Census, pool: number): PlacedWorker[] => membersOf(census, pool).flatMap((worker) => placed(worker) ?? [])

function placed(worker: CountedWorker | undefined): PlacedWorker | undefined {
  const place = worker && cities[worker.city]
  return place && { ...worker, city: place.name, region: place.region }
}
