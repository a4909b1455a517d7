import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parseGraphText } from '@/engine/core'
import { builderOf, MESSAGE, PAYOUT, PRICE, SET_PRICE, withCondition, withPrice } from './plumbing/builder.fixture'

it('continues the only loose end if nothing is selected', () => {
  expect(withCondition().select().add('feed-write').sourceOf('feed-write.run')).toBe('condition.true')
  expect(withPrice().drop('price-oracle', PRICE).select().add('condition').sourceOf('condition.left')).toBeUndefined()
})

it('gives a message beside a Feed write the same condition and value', () => {
  const builder = withCondition().add('feed-write').add('notify', MESSAGE)
  expect(['notify.run', 'notify.value'].map(builder.sourceOf)).toEqual(['condition.true', 'auto-agree.value'])
})

it('gives a message beside a Feed write the written value, if its condition tests another', () => {
  const builder = withCondition().add('feed-write').drop('price-oracle', PRICE).wire('price-oracle-2.price', 'feed-write.value')
  builder.select('feed-write').add('notify', MESSAGE)
  expect(['notify.run', 'notify.value', 'feed-write.value'].map(builder.sourceOf)).toEqual([
    'condition.true',
    'auto-agree-2.value',
    'auto-agree-2.value',
  ])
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

it('puts a second Condition, or Dedupe, before a call that takes no value', () => {
  const builder = withCondition().add('contract-write', PAYOUT).add('condition', { right: '5' })
  expect(['condition-2.left', 'condition-2.run', 'contract-write.run'].map(builder.sourceOf)).toEqual([
    'auto-agree.value',
    'condition.true',
    'condition-2.true',
  ])
  expect(withCondition().add('contract-write', PAYOUT).add('dedupe').sourceOf('contract-write.run')).toBe('dedupe.pass')
})

it('puts a Condition before the Only once of a call that takes no value', () => {
  const builder = withPrice().add('contract-write', PAYOUT).answer('contract-write', 'once').add('condition', { right: '5' })
  expect(['condition.left', 'once.run', 'contract-write.run'].map(builder.sourceOf)).toEqual([
    'auto-agree.value',
    'condition.true',
    'once.pass',
  ])
  expect(builder.errors()).toEqual([])
})

it('puts a write beside the selected call, because it cannot wait for that', () => {
  const builder = withCondition().add('contract-write', PAYOUT).add('feed-write')
  expect(['feed-write.run', 'feed-write.value'].map(builder.sourceOf)).toEqual(['condition.true', 'auto-agree.value'])
})

it('does not give a new call the Only once of the message beside it', () => {
  const builder = withCondition().add('notify', MESSAGE).answer('notify', 'once').add('contract-write', PAYOUT)
  expect(builder.sourceOf('contract-write.run')).toBe('condition.true')
  expect(builder.state().compiled.answers?.get('contract-write')?.isOpen).toBe(true)
})

it('lets a Condition before an Answer test the response, and reports no lost condition', () => {
  const { graph } = parseGraphText(readFileSync('public/templates/functions-request.json', 'utf8'))
  const builder = builderOf(graph).select('answer').add('condition', { right: '5' })
  expect(['condition.left', 'answer.run'].map(builder.sourceOf)).toEqual(['agree.value', 'condition.true'])
  expect(builder.state().weakening).toBeUndefined()
  expect(builder.remove('condition').state().weakening?.title).toBe('Answer lost a condition')
})

it('a message after a call gets the call’s value, or else says that it names the transaction', () => {
  const priced = withCondition().add('contract-write', SET_PRICE).add('notify', MESSAGE)
  expect([priced.sourceOf('notify.value'), priced.errors()]).toEqual(['auto-agree.value', []])
  const paid = withCondition().add('contract-write', PAYOUT).add('notify', MESSAGE)
  expect(paid.graph().nodes.find(({ id }) => id === 'notify')?.config.message).toBe('The call was delivered in transaction {{value}}.')
})
