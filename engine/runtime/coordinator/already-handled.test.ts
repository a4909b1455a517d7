import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import { depositSettings, manualCallsGraph, payListGraph } from '../../workflow/compile/safe-calls.fixture'
import { judgeHandledRun } from './already-handled'

test.each([
  ['payment', 'No action is needed', manualCallsGraph(depositSettings(), { amount: '5' }), false],
  ['list', 'Send the list as a new message', payListGraph('https://pay.test/due'), true],
])('a replayed %s whose first report is delivered says “%s”', async (_, remedy, graph, isOpen) => {
  const catalogue = catalogueOf(bricks)
  const { compiled } = compile(graph, catalogue)
  expect(await judgeHandledRun(catalogue, compiled, async () => true)).toMatchObject({ remedy: expect.stringContaining(remedy), isOpen })
})
