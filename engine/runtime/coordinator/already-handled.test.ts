import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import { payListGraph } from '../../workflow/compile/safe-calls.fixture'
import { judgeHandledRun } from './already-handled'

test.each([
  [1, 'No action is needed', false],
  [2, 'Send the list as a new message', true],
])('a replayed list of Safe calls %i whose first report is delivered says “%s”', async (version, remedy, isOpen) => {
  const catalogue = catalogueOf(bricks)
  const { compiled } = compile(payListGraph('https://pay.test/due', undefined, version), catalogue)
  expect(await judgeHandledRun(catalogue, compiled, async () => true)).toMatchObject({ remedy: expect.stringContaining(remedy), isOpen })
})
