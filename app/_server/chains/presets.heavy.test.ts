import { type Hex, numberToHex, parseGwei } from 'viem'
import { afterAll, assert, beforeAll, describe, expect, test, vi } from 'vitest'
import type { OpStackFees } from '@/engine/adapters/evm/op-stack-fees.fixture'
import { type ChainProfile, PROFILES, profileOf } from '@/engine/server'
import { type Comparison, openProfiledChains, type ProfiledChain, totalWei } from '../testing/profiled-chains.fixture'
import { presets } from './chain-presets'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 240_000 })

/** At this L1 price, the data fee is about half of a write’s cost at OP Mainnet’s usual base fee. */
const L1_FEE: OpStackFees = { l1ByteWei: parseGwei('0.15') }
const OP_STACK: readonly ChainProfile[] = [PROFILES.base, PROFILES.baseSepolia, PROFILES.optimism, PROFILES.optimismSepolia]
const OPERATOR_CHAIN = { ...PROFILES.base, chainId: 7_331, name: 'A chain with an operator fee', minTipWei: PROFILES.arbitrum.minTipWei }

const specs = [
  ...presets.map(({ id }) => {
    const profile = profileOf(id)
    assert(profile)
    return { profile, opStack: OP_STACK.includes(profile) ? L1_FEE : undefined }
  }),
  {
    profile: OPERATOR_CHAIN,
    opStack: { ...L1_FEE, operator: { upgrade: 'jovian', scalar: 50_000n, constant: parseGwei('300') } } as const,
  },
]

let opened: Awaited<ReturnType<typeof openProfiledChains>>
const journeys = new Map<ChainProfile, Promise<{ chain: ProfiledChain; comparisons: Comparison[] }>>()

/** Sets up a chain, and runs a feed and a call: for the first time, again at the usual fee, and at the peak fee. */
async function runJourney(chain: ProfiledChain) {
  await chain.setUp()
  const [feed, call] = [chain.workflow('feed', 2), chain.workflow('call', 2)]
  const comparisons = [await feed.runFirst(), await call.runFirst(), await feed.run('usual fee'), await call.run('usual fee')]
  await chain.setBaseFee(chain.profile.peakBaseFeeWei.value)
  comparisons.push(await feed.run('peak fee'), await call.run('peak fee'))
  return { chain, comparisons }
}

beforeAll(async () => {
  opened = await openProfiledChains(specs)
})
afterAll(() => opened?.close())

/** Runs a chain’s journey once, for the first test that needs it. */
function journeyOf(profile: ChainProfile) {
  const chain = opened.chains.find((one) => one.profile === profile)
  assert(chain)
  const journey = journeys.get(profile) ?? runJourney(chain)
  journeys.set(profile, journey)
  return journey
}

/** Asserts that each quote is within 10 % of what was charged. `PHAT_TEST_RATIOS=1` prints the ratios. */
function expectQuoted({ name }: ChainProfile, comparisons: readonly Comparison[]) {
  if (process.env.PHAT_TEST_RATIOS)
    console.log(`${name}: ${comparisons.map(({ what, ratio }) => `${what} ${ratio.toFixed(3)}`).join('; ')}`)
  expect(comparisons.filter(({ ratio }) => !(Math.abs(ratio - 1) <= 0.1))).toEqual([])
}

// A journey mostly waits for blocks and for cached gas prices to expire. Vitest runs five at a time; all at once overload the one engine.
test.concurrent.each(specs)(
  '$profile.name is set up, and settles a feed and a call at its usual and peak fee as quoted',
  async ({ profile }) => {
    const { chain, comparisons } = await journeyOf(profile)
    expectQuoted(profile, comparisons)
    expect(chain.node.charges.filter(({ isSuccess }) => !isSuccess)).toEqual([])
    // Providers choose their own fee cap, so only a rejection reveals it. The first attempt must meet every other rule.
    expect(chain.node.rejections.filter((message) => !message.includes('exceeds the configured cap'))).toEqual([])
    if (profile !== OPERATOR_CHAIN) expect((await chain.settings())?.settings?.finality.tag).toBe(profile.finality.value.tag)
  },
)

test('a new feed fits under Polygon’s fee cap at the peak fee, by giving up its gas margin', async () => {
  const { chain } = await journeyOf(PROFILES.polygon)
  expectQuoted(chain.profile, [await chain.workflow('feed', 2).runFirst()])
})

test('a budget counts the operator fee', async () => {
  const { chain } = await journeyOf(OPERATOR_CHAIN)
  // The deployer pays for the first three transactions of the setup, which count against no budget.
  const chargedWei = totalWei(chain.node.charges.slice(3))
  const { spentWei } = await opened.engine.viewBudgets(chain.id)
  expect(Number(spentWei) / Number(chargedWei)).toBeCloseTo(1, 5)
})

describe('where unused gas is charged', () => {
  test('a feed pays only for the gas that it uses, also behind pending writes and from its 17th round on', async () => {
    const { chain } = await journeyOf(PROFILES.avalanche)
    const { node } = chain
    const feed = chain.workflow('feed', 2, { keepsAll: false })
    const first = await feed.runFirst()
    const before = node.charges.length
    const runs: Hex[] = []
    while (runs.length < 13) runs.push(await feed.start())
    // Rounds 15 to 18 are all simulated as round 15, so the last two get the gas for a new storage slot, which they do not use.
    await node.hold(true)
    while (runs.length < 17) runs.push(await feed.start())
    await node.hold(false)
    await Promise.all(runs.map(opened.untilSettled))
    const later = await feed.run('round 19')
    // An estimate can be too low, as on an idle chain whose latest block is too old for the value.
    node.answers.eth_estimateGas = () => numberToHex(70_000)
    const underestimated = await feed.run('low estimate').finally(() => delete node.answers.eth_estimateGas)
    expectQuoted(chain.profile, [first, later, underestimated])
    expect(node.charges.slice(before).filter(({ gasLimit, gasUsed }) => gasLimit > 2n * gasUsed)).toEqual([])
  })

  test.each(['feed', 'call'] as const)('the quote of a first-generation %s is right too', async (kind) => {
    const { chain } = await journeyOf(PROFILES.fuji)
    const workflow = chain.workflow(kind, 1)
    expectQuoted(chain.profile, [await workflow.runFirst(), await workflow.run('first generation')])
  })
})
