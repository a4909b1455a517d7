import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'
import v1 from './v1'

const configOf = (settings: object) => brick.config.parse({ contract: `0x${'a1'.repeat(20)}`, ...settings })
const issuesOf = (settings: object) => brick.check?.({ config: configOf(settings), inputs: {} })

it('leaves a tick whole, which version 1 scales and warns about', async () => {
  const config = configOf({ event: 'Swap(int256 amount0, int24 tick)', decimals: 6, where: { amount0: '-5' } })
  const trigger = brick.trigger?.sample?.({ ...config, where: { amount0: '-5', tick: '-200910' } }, 0) ?? null
  expect((await runBrick(brick, { config, trigger })).outputs).toMatchObject({ amount0: '-5', tick: '-200910' })
  expect((await runBrick(v1, { config, trigger })).outputs).toMatchObject({ amount0: '-5', tick: '-0.20091' })
  expect(v1.replaced.differs(config)).toContain('“tick”')
  expect(v1.replaced.differs(configOf({ decimals: 6 }))).toBeUndefined()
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
