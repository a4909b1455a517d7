import { expect, it } from 'vitest'
import { emptyGraph } from '@/engine/core'
import { graphOf } from '@/engine/importers/sentence/sentence.fixture'
import { addDraft } from '../edit/add-draft'
import { findDraftRun, rememberDraftRun } from './last-draft-run'

it('counts a draft’s dry run for the opened workflow, until a setting changes', () => {
  const draft = graphOf('write ETH/USD every hour')
  rememberDraftRun(draft, { state: 'passed', atMs: 1 })
  expect(findDraftRun(addDraft(emptyGraph(), draft).graph)).toEqual({ state: 'passed', atMs: 1 })
  expect(findDraftRun(graphOf('write BTC/USD every hour'))).toBeUndefined()
})
