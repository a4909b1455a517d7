import { expect, test } from 'vitest'
import { bundleOf } from '../analysis/rehearse/record.fixture'
import { ApiError } from '../sdk/client'
import { type Graph, graphSchema } from '../workflow/graph/graph'
import { readCarriedNote, withCarriedNote } from '../workflow/upgrade/carried-note'
import { carryState } from '../workflow/upgrade/carry-state'
import { payoutGraph } from '../workflow/upgrade/payout.fixture'
import { withCarriedRenames } from './carried-renames'

const rename = { id: 'once', formerId: 'dedupe' }
const running = { bundle: bundleOf(payoutGraph()), workflowId: 'w' }
const noted = withCarriedNote(payoutGraph(), [rename])
const renamed = payoutGraph({ id: 'once' })
const carry = (graph: Graph, saved: Graph, options = {}) =>
  withCarriedRenames({ getWorkflow: async () => ({ graph: saved }) }, { graph, bundle: bundleOf(graph), renames: [], ...options }, running)

test('a rename from the command line is noted once, in a graph that can be stored', async () => {
  const first = await carry(carryState(renamed, rename), payoutGraph(), { renames: [rename] })
  expect(first).toMatchObject({ bundle: { id: running.bundle.id }, remembered: [], isNoteOutdated: true })
  expect(readCarriedNote(graphSchema.parse(first.graph))).toEqual([rename])
  expect(await carry(carryState(renamed, rename), first.graph, { renames: [rename] })).toMatchObject({ isNoteOutdated: false })
})

test('a later upgrade repeats a noted rename, and keeps its note', async () => {
  const later = await carry(renamed, noted)
  expect(later).toMatchObject({ bundle: { id: running.bundle.id }, remembered: [rename], isNoteOutdated: false })
  expect(readCarriedNote(later.graph)).toEqual([rename])
})

test('nothing is carried without a note, with --discard-state, or to another brick', async () => {
  expect(await carry(renamed, payoutGraph())).toBeUndefined()
  expect(await carry(renamed, noted, { mayDiscardState: true })).toBeUndefined()
  expect(await carry(payoutGraph({ id: 'guard' }), noted)).toBeUndefined()
  expect(await carry(renamed, withCarriedNote(payoutGraph(), [{ id: 'once', formerId: 'pick' }]))).toBeUndefined()
  expect(await carry(payoutGraph(), noted)).toBeUndefined()
})

test('a workflow that is gone remembers nothing, but one that cannot be read for the moment stops the upgrade', async () => {
  const draft = { graph: renamed, bundle: bundleOf(renamed), renames: [] }
  const failing = (retry: boolean) => ({ getWorkflow: () => Promise.reject(new ApiError('failed', 'It failed.', { remedy: '', retry })) })
  expect(await withCarriedRenames(failing(false), draft, running)).toBeUndefined()
  await expect(withCarriedRenames(failing(true), draft, running)).rejects.toThrow('It failed.')
})
