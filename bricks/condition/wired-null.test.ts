import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const inputs = { left: '5', right: null }

it.each(['gt', 'ne'])('refuses a wired null for %s', async (operator) => {
  await expect(runBrick(brick, { config: { operator }, inputs })).rejects.toMatchObject({ code: 'bad_condition' })
})

it('ignores a wired null that the operator does not use', async () => {
  expect((await runBrick(brick, { config: { operator: 'is_true' }, inputs: { ...inputs, left: true } })).outputs).toEqual({ true: true })
})
