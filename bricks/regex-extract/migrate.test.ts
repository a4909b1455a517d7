import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import { storedAt } from '../kit/stored-at.fixture'
import brick from '.'
import { migrate } from './migrate'

it('keeps the default pattern of version 1, which now refuses to cut a number', async () => {
  const { verdict, settings: config } = migrate(storedAt(1, {}))
  expect([verdict, (await runBrick(brick, { config, inputs: { value: 'from 3.5 to 7' } })).outputs.value]).toEqual(['same', '3.5'])
  await expect(runBrick(brick, { config, inputs: { value: '3,482.24' } })).rejects.toMatchObject({ code: 'number_cut' })
})
