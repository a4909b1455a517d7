import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { builderOf, PRICE } from '../edit/plumbing/builder.fixture'
import { createEditorStore } from '../state/store'
import { answerQuestion } from './answer-question'

it('warns if a replaced signal contradicts the branch that a write’s value comes from', () => {
  const store = createEditorStore(bricks)
  const builder = builderOf(undefined, store)
    .add('price-oracle', PRICE)
    .add('condition', { right: '3000' })
    .add('deviation')
    .add('feed-write')
  const warnings = () => builder.state().compiled.problems.filter(({ code }) => code === 'never_runs')
  expect(warnings()).toEqual([])
  const { overlay } = builder.wire('condition.false', 'feed-write.run').state()
  if (overlay?.kind !== 'second-condition') throw new Error('The editor did not ask.')
  answerQuestion(store, overlay, 'replace')
  expect(warnings()).toMatchObject([{ kind: 'warning', node: 'feed-write', message: expect.stringMatching(/“True” of.*“False” of/) }])
})
