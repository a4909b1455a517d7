import { stringToHex, toHex } from 'viem'
import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const configOf = (settings: object) => brick.config.parse({ contract: `0x${'a1'.repeat(20)}`, ...settings })
const issuesOf = (settings: object) => brick.check?.({ config: configOf(settings), inputs: {} })

it('leaves a tick whole', async () => {
  const config = configOf({ event: 'Swap(int256 amount0, int24 tick)', decimals: 6, where: { amount0: '-5' } })
  const trigger = brick.trigger?.sample?.({ ...config, where: { amount0: '-5', tick: '-200910' } }, 0) ?? null
  expect((await runBrick(brick, { config, trigger })).outputs).toMatchObject({ amount0: '-5', tick: '-200910' })
})

it('filters a bytes32 field by short text', () => {
  const event = 'Priced(bytes32 indexed symbol)'
  const watch = brick.trigger?.watch?.(configOf({ event, where: { symbol: 'ETH, "wBTC"' } }))
  expect(watch).toMatchObject({ topics: [expect.anything(), ['ETH', 'wBTC'].map((text) => stringToHex(text, { size: 32 }))] })
  expect(issuesOf({ event, where: { symbol: 'é'.repeat(17) } })).toMatchObject([{ message: expect.stringContaining('longer than 32') }])
})

it('refuses an anonymous event', () => {
  expect(issuesOf({ event: 'event Note(bytes32 indexed what) anonymous;' })).toMatchObject([{ code: 'anonymous_event' }])
})

it('takes an integer in hex, and hex in quotes', () => {
  const who = `0x${'b2'.repeat(20)}` as const
  const config = configOf({ event: 'Sent(uint256 indexed id, address indexed who)', where: { id: '0x2105, "10"', who: `"${who}"` } })
  const topics = [[8453n, 10n], [BigInt(who)]].map((values) => values.map((value) => toHex(value, { size: 32 })))
  expect(brick.trigger?.watch?.(config)).toMatchObject({ topics: [expect.anything(), ...topics] })
})

it('refuses bare digits for a bytes32', () => {
  const codes = ['ETH, 42', '!= 7', '"42"', 'ETH', '0xab'].map((id) => {
    const config = configOf({ event: 'Set(bytes32 indexed id)', where: { id } })
    return brick.check?.({ config, inputs: {} }).map(({ code }) => code)
  })
  expect(codes).toEqual([['bad_filter'], ['bad_filter'], [], [], ['bad_filter']])
})
