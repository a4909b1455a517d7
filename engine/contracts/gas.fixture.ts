import { type Address, encodeFunctionData } from 'viem'
import { encodeCreateFeed, encodeFeedWrite, type FeedKey, feedAddress } from '../protocol/settle/encode'
import { type AnchorLab, createAnchorLab, keysOf } from './anchor-lab.fixture'
import { committeeOf, freshId, idOf, type Lab, openLab } from './lab.fixture'
import { SENDER, succeeded } from './memory-chain.fixture'
import { countingReceiverAbi, countingReceiverBytecode } from './test/receivers.gen'

/** Gas of one settlement that updates an existing feed. */
export interface SettleGas {
  /** Members of the set. */
  n: number
  /** Signatures sent: the quorum of n. */
  k: number
  gas: bigint
  /** Gas of the very first settlement of a deployment, which also creates its forwarder and fills empty slots. */
  firstGas: bigint
}

const committees = [
  { n: 4, k: 3 },
  { n: 7, k: 5 },
  { n: 13, k: 9 },
  { n: 31, k: 21 },
]

/** Measures the first generation’s `settle` on a chain of its own, for committees whose quorum is 3, 5, 9 and 21. */
export async function measureSettleGas(): Promise<SettleGas[]> {
  const lab = await openLab()
  try {
    const measured: SettleGas[] = []
    for (const { n, k } of committees) measured.push({ n, k, ...(await measure(lab, n, k)) })
    return measured
  } finally {
    await lab.anvil.stop()
  }
}

async function measure(lab: Lab, n: number, k: number): Promise<Pick<SettleGas, 'gas' | 'firstGas'>> {
  const committee = committeeOf(`gas ${n}`, n)
  const key: FeedKey = { deployment: freshId(), nodeKey: idOf('node'), decimals: 8, description: 'ETH / USD' }
  const receiver = feedAddress({ factory: lab.feedFactory, anchor: lab.anchor, ...key })
  await lab.registerSet(key.deployment, 1n, committee, lab.registrars)
  await lab.send(lab.feedFactory, encodeCreateFeed(key))
  const used: bigint[] = []
  for (let round = 0n; round < 3n; round++) {
    const payload = encodeFeedWrite(300_012_345_678n + round, 1_800_000_000_000n + round)
    const report = await lab.reportOf(payload, { deployment: key.deployment, run: freshId(), receiver, deliveryGas: 120_000 })
    const result = await lab.settle(report, payload, committee, committee.slice(0, k))
    if (!result.ok) throw new Error(`A settlement with ${k} of ${n} signatures was refused: ${result.error}.`)
    used.push(result.gasUsed)
  }
  const [firstGas = 0n, , gas = 0n] = used
  return { firstGas, gas }
}

/** Measures the second generation under Prague’s rules, for the same committees. Each committee is its own deployment’s founders. */
export async function measureSecondGeneration() {
  const lab = await createAnchorLab()
  const rows = []
  for (const { n, k } of committees) rows.push({ n, k, ...(await measureDeployment(lab, n)) })
  return { anchor: lab.anchorGas, rows }
}

async function measureDeployment(lab: AnchorLab, n: number) {
  const keys = keysOf(`gas ${n}`, n)
  const { deployment, mined: opened } = await lab.open(`gas ${n}`, keys)
  const feed = await lab.createFeed(deployment)
  const fullHistory = await lab.createFeed(deployment, { keepsAll: true })
  async function eighteenUpdates(receiver: Address) {
    const used = []
    for (let round = 1n; round <= 18n; round++) {
      lab.advance(60)
      used.push(succeeded(await lab.write(keys, { deployment, receiver }, 300_012_345_678n + round, -1_234)).gasUsed)
    }
    return used
  }
  const updates = await eighteenUpdates(feed.address)
  const view = encodeFunctionData({ abi: countingReceiverAbi, functionName: 'calls', args: [0n] })
  const call = lab.attest(keys, view, { deployment, receiver: await lab.deploy(countingReceiverBytecode) })
  return {
    /** The 18th update of a 16-round feed, which overwrites a round. */
    update: updates.at(-1) ?? 0,
    /** The 18th update of a feed that keeps every round. */
    keepsAllUpdate: (await eighteenUpdates(fullHistory.address)).at(-1) ?? 0,
    /** Also creates the forwarder. */
    firstUpdate: updates[0] ?? 0,
    /** A delivery to a receiver that writes nothing. */
    call: succeeded(await lab.toAnchor(call)).gasUsed,
    open: succeeded(opened).gasUsed,
    handOver: succeeded(await lab.handOver(deployment, 2, keys, keys)).gasUsed,
    createFeed: feed.gasUsed,
  }
}

/** Measures a report that writes all feeds of a group under Prague’s rules, with 3 of 4 signatures. */
export async function measureGroup(count: number, keepsAll: boolean) {
  const lab = await createAnchorLab()
  const keys = keysOf('group gas', 4)
  const { deployment } = await lab.open('group gas', keys)
  const { group, feeds, gasUsed } = await lab.createGroup(deployment, count, { controller: SENDER, ...(keepsAll && { keepsAll }) })
  const used = []
  // A feed of 16 rounds overwrites one from its 17th on. With full history, every round after the first costs the same.
  for (let round = 1n; round <= (keepsAll ? 2n : 17n); round++) {
    lab.advance(60)
    const entries = feeds.map((feed, index) => ({ feed, answer: 300_012_345_678n + BigInt(index) * 1_234_567n + round }))
    const { gasUsed, events } = succeeded(await lab.toAnchor(lab.attestGroup(keys, { deployment, receiver: group }, entries)))
    if (events.filter(({ eventName }) => eventName === 'AnswerUpdated').length !== count) throw new Error('A feed was not written.')
    used.push(gasUsed)
  }
  return { create: gasUsed, firstUpdate: used[0] ?? 0, update: used.at(-1) ?? 0 }
}
