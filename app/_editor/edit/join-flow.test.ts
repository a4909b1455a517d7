import { expect, it } from 'vitest'
import { MESSAGE, PRICE, SET_PRICE, withCondition, withPrice } from './plumbing/builder.fixture'

it('continues the only loose end if nothing is selected', () => {
  expect(withCondition().select().add('feed-write').sourceOf('feed-write.run')).toBe('condition.true')
  expect(withPrice().drop('price-oracle', PRICE).select().add('condition').sourceOf('condition.left')).toBeUndefined()
})

it('gives a message beside a Feed write the same condition and value', () => {
  const builder = withCondition().add('feed-write').add('notify', MESSAGE)
  expect(['notify.run', 'notify.value'].map(builder.sourceOf)).toEqual(['condition.true', 'auto-agree.value'])
})

it('sends a message after a call once that is delivered', () => {
  expect(withCondition().add('contract-write', SET_PRICE).add('notify', MESSAGE).sourceOf('notify.run')).toBe('contract-write.delivered')
})

it('puts a Condition before the selected write', () => {
  const builder = withPrice().add('contract-write', SET_PRICE).add('condition', { right: '5' })
  expect(['condition.left', 'contract-write.run'].map(builder.sourceOf)).toEqual(['auto-agree.value', 'condition.true'])
})

it('lets a Condition start the selected write that is not wired yet', () => {
  const builder = withPrice().add('contract-write').add('condition')
  expect(['condition.left', 'contract-write.run'].map(builder.sourceOf)).toEqual(['auto-agree.value', 'condition.true'])
})
