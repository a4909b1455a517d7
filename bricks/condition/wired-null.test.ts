import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'
import v1 from './v1'

const inputs = { left: '5', right: null }

it.each(['gt', 'ne'])('refuses a wired null for %s, where version 1 compares with its setting', async (operator) => {
  await expect(runBrick(brick, { config: { operator }, inputs })).rejects.toMatchObject({ code: 'bad_condition' })
  expect((await runBrick(v1, { config: { operator }, inputs })).outputs).toEqual({ true: true })
  expect(v1.replaced.differs({ operator }, {})).toBeDefined()
})

it('ignores a wired null that the operator does not use', async () => {
  expect((await runBrick(brick, { config: { operator: 'is_true' }, inputs: { ...inputs, left: true } })).outputs).toEqual({ true: true })
})
