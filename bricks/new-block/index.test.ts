import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

it.each([
  [{}, 0],
  [{ chain: 'eip155:1' }, 'finalized'],
  [{ finality: 'safe' }, 'safe'],
  [{ finality: 'confirmations', confirmations: 7 }, 7],
])('with %j it waits for %s', (settings, finality) => {
  expect(brick.trigger?.watch?.(brick.config.parse(settings))).toMatchObject({ kind: 'block', finality, backfillMs: 0, perMinute: 60 })
})

it('gives the block that started the run, and refuses a run without one', async () => {
  const trigger = brick.trigger?.sample?.(brick.config.parse({ everyBlocks: 7 }), 5400) ?? null
  expect((await runBrick(brick, { trigger })).outputs).toMatchObject({ run: true, block: '7', time: 5000 })
  await expect(runBrick(brick)).rejects.toMatchObject({ code: 'bad_trigger' })
})
