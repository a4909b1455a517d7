import { pad, toEventSelector, toHex } from 'viem'
import { expect, it } from 'vitest'
import chainEvent from '../../../bricks/chain-event'
import { Fault } from '../../../bricks/kit'
import { eventsOf } from './events'
import { findInTransaction } from './past'
import { refetch } from './refetch'
import { createLogSearch } from './search-logs'
import { explainWatchMismatch, nameInSource, nameOf, sightingKey, withSourceAddress } from './sighting'
import { diagnoseSilentWatch } from './why-silent'

const [A, B, ME, YOU] = ['a1', 'b2', 'c3', 'd4'].map((byte) => `0x${byte.repeat(20)}`)
const TOKEN = 'Transfer(address indexed from, address indexed to, uint256 value)'
const NFT = 'Transfer(address indexed from, address indexed to, uint256 indexed tokenId)'
const word = (value: number) => pad(toHex(value))
const block = { number: 1, hash: word(1), timeMs: 0 }

const watchOf = (moreEvents?: object[], own = {}) => ({
  ...chainEvent.trigger.watch(chainEvent.config.parse({ contract: A, event: TOKEN, ...own, moreEvents })),
  brick: 'chain-event',
  digest: '',
})
const transfer = (address, from = YOU, to = YOU) => ({ address, topics: [toEventSelector(TOKEN), pad(from), pad(to)], data: word(5) })
const nft = (address) => ({ address, topics: [...transfer(address).topics, word(5)], data: '0x' })
const paused = (address) => ({ address, topics: [toEventSelector('Paused()')], data: '0x' })
/** Places logs in one transaction. */
const mined = (...logs) =>
  logs.map((log, logIndex) => ({ ...log, logIndex, blockNumber: 1, blockHash: block.hash, transactionHash: word(9), transactionIndex: 0 }))
const sightingsOf = (watch, logs) => eventsOf(watch, logs).map(({ log }) => ({ kind: 'event', block, log }))
const indexesOf = (watch, logs) => eventsOf(watch, logs).map(({ at }) => at.logIndex)

/** A node that serves at most `maxBlocks` blocks and `maxAddresses` contracts in one request. */
const nodeOf = (logs, { maxBlocks = 1000, maxAddresses = 10 } = {}) => ({
  header: async () => block,
  receipt: async () => ({ logs }),
  async logs({ address, topics }, { from = 1, to = 1 }) {
    if (to - from >= maxBlocks || address.length > maxAddresses) throw new Fault('rpc_error', 'Limit exceeded.', { remedy: '' })
    return logs.filter(
      (log) =>
        log.blockNumber >= from &&
        log.blockNumber <= to &&
        address.includes(log.address) &&
        topics.every((choices, at) => !choices || choices.includes(log.topics[at])),
    )
  },
})

it('finds only the listed pairs of contract and event, and members refuse the others', async () => {
  const watch = watchOf([{ contract: B, events: 'Paused()' }])
  const logs = mined(paused(B), paused(A), transfer(B), transfer(A))
  expect(indexesOf(watch, logs)).toEqual([0, 3])
  for (const sighting of sightingsOf(watch, logs)) {
    expect([explainWatchMismatch(watch, sighting), await refetch(nodeOf(logs), watch, sighting)]).toEqual([undefined, undefined])
    const swapped = { ...sighting, log: { ...sighting.log, address: sighting.log.address === A ? B : A } }
    expect(explainWatchMismatch(watch, swapped)).toContain('does not pass')
  }
})

it('does not let an event pass for that of another listed contract, with or without an address', async () => {
  const watch = watchOf([{ contract: B, events: TOKEN }])
  const logs = mined(transfer(B))
  const [{ log, ...sighting }] = sightingsOf(watch, logs)
  const { address: _, ...bare } = log
  for (const forged of [bare, { ...log, address: A }])
    expect(await refetch(nodeOf(logs), watch, { ...sighting, log: forged })).toMatchObject({ kind: 'absent' })
})

it('gives a log one run, under a name of its own, however many filters match it', () => {
  const watch = watchOf([{ events: TOKEN, where: { to: ME } }, { events: `${NFT}\n${NFT}` }], { where: { from: ME } })
  const logs = mined(transfer(A, ME, ME), transfer(A, YOU, ME), transfer(A), nft(A), transfer(A, ME), nft(A))
  expect(indexesOf(watch, logs)).toEqual([0, 1, 3, 4, 5])
  const sightings = sightingsOf(watch, logs)
  expect(sightings.flatMap((one) => explainWatchMismatch(watch, one) ?? [])).toEqual([])
  for (const identify of [nameOf, sightingKey]) expect(new Set(sightings.map((one) => identify(watch, one))).size).toBe(5)
})

it('keeps the names of events in a reorg, and their keys too when an upgrade adds an event', async () => {
  const logs = mined(paused(A), transfer(B), transfer(A), paused(A), transfer(B), transfer(A))
  const second = { contract: B, events: TOKEN }
  const newest = watchOf([{ events: 'Paused()' }, second])
  const idsOf = (watch, sighting) => `${nameOf(watch, sighting)} ${sightingKey(watch, sighting)}`
  const found = sightingsOf(newest, logs)
  for (const old of [watchOf(), watchOf([second])])
    for (const queued of sightingsOf(old, logs)) {
      expect(idsOf(newest, queued)).toBe(idsOf(old, queued))
      expect(found.map((one) => idsOf(newest, one))).toContain(idsOf(old, queued))
      expect([explainWatchMismatch(newest, queued), await refetch(nodeOf(logs), newest, queued)]).toEqual([undefined, undefined])
    }
  for (const one of found) expect(nameOf(newest, { ...one, block: { ...block, number: 2, hash: word(2) } })).toBe(nameOf(newest, one))
})

it('merges the replies of a node that limits ranges and contracts, in chain order and without duplicates', async () => {
  const watch = watchOf([{ events: TOKEN, where: { to: ME } }, { contract: B, events: 'Paused()' }, { events: 'Paused()' }], {
    where: { from: ME },
  })
  const pattern = [paused(B), transfer(A, YOU, ME), transfer(A, ME, ME), paused(A)]
  const logs = mined(...Array(30).fill(pattern).flat()).map((log) => ({ ...log, blockNumber: 1 + (log.logIndex >> 2) }))
  const search = createLogSearch(nodeOf(logs, { maxBlocks: 10, maxAddresses: 1 }))
  const found: number[] = []
  for (let from = 1; from <= 30; ) {
    const part = await search.find([watch], from, 30)
    found.push(...indexesOf(watch, part.logs.get(watch)))
    from = part.to + 1
  }
  expect(found).toEqual(logs.map(({ logIndex }) => logIndex))
})

it('offers a transaction’s events for a dry run, and names a listed event whose signature does not fit', async () => {
  const watch = watchOf([{ contract: B, events: TOKEN, where: { to: ME } }])
  const { sightings } = await findInTransaction(nodeOf(mined(transfer(B), paused(A), transfer(A))), watch, word(9))
  expect(sightings.map(({ log }) => log.address)).toEqual([A, B])
  const problem = await diagnoseSilentWatch(nodeOf(mined(transfer(A), nft(B))), watch, 1)
  expect(problem?.message).toContain('Transfer of 0xb2b2…b2b2 with 3 indexed fields')
})

it('an event keeps its name in its source, and finds its contract, when that source is no longer the first', () => {
  const [alone, second] = [watchOf(), watchOf([{ contract: A, events: TOKEN }], { contract: B })]
  const [[queued], [moved], [other]] = [
    sightingsOf(alone, mined(transfer(A))),
    ...[A, B].map((at) => sightingsOf(second, mined(transfer(at)))),
  ]
  expect(nameInSource(second, moved)).toBe(nameInSource(alone, queued))
  expect(nameInSource(second, other)).not.toBe(nameInSource(alone, queued))
  expect(withSourceAddress(second, queued, sightingKey(second, moved)).log.address).toBe(A)
  expect(withSourceAddress(second, queued, 'another key')).toBe(queued)
})
