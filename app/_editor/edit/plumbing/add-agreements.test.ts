import { expect, it } from 'vitest'
import { applyFix } from '../apply-fix'
import { spliceNode } from '../nodes'
import { builderOf, MESSAGE, PRICE, SET_PRICE, withCondition, withField, withPrice } from './builder.fixture'

const AGREED = 'auto-agree.value'
const TRANSFER = { signature: 'transfer(address to, uint256 value)' }
const problemsOf = (builder: ReturnType<typeof builderOf>) =>
  builder.state().compiled.problems.filter(({ code }) => code.endsWith('_unagreed'))

it.each([
  ['contract-write', SET_PRICE, 'price'],
  ['feed-write', {}, 'value'],
  ['notify', MESSAGE, 'value'],
])('gives Condition and %s one Median', (brick, config, port) => {
  for (const builder of [withCondition(), withField().add('condition', { right: '50' })]) {
    const before = builder.graph()
    builder.add(brick, config)
    expect(builder.ofKind('agree')).toEqual(['auto-agree:median'])
    expect(['condition.left', `${brick}.${port}`, `${brick}.run`].map(builder.sourceOf)).toEqual([AGREED, AGREED, 'condition.true'])
    expect(builder.errors()).toEqual([])
    expect([...builder.state().selection]).toEqual([brick])
    const positionOf = (id: string) => builder.graph().nodes.find((node) => node.id === id)?.position ?? { x: 0, y: 0 }
    expect(positionOf('condition').x).toBeGreaterThan(positionOf('auto-agree').x)
    expect(positionOf(brick).x).toBe(positionOf('condition').x)
    expect(positionOf(brick).y).toBeGreaterThan(positionOf('condition').y)
    builder.state().undo()
    expect(builder.graph()).toBe(before)
  }
})

it('works while the bricks are unfinished', () => {
  const builder = builderOf().add('http-fetch').add('json-select').add('condition').add('contract-write')
  expect(builder.sourceOf('condition.left')).toBe(AGREED)
  expect(builder.errors().filter((code) => /trigger|unreachable|agree/.test(code))).toEqual([])
})

it('routes a later reader of the source through the same brick', () => {
  const builder = withPrice().add('feed-write').drop('notify', MESSAGE).wire('price-oracle.price', 'notify.value')
  expect(builder.ofKind('agree')).toEqual(['auto-agree:median'])
  expect(builder.sourceOf('notify.value')).toBe(AGREED)
})

it('agrees before a branch, and before a brick that stores values', () => {
  const branched = withCondition().add('round').add('feed-write')
  const stored = withPrice().add('ewma').add('feed-write')
  for (const builder of [branched, stored]) {
    expect(builder.ofKind('agree')).toHaveLength(1)
    expect(builder.sourceOf(AGREED)).toBe('price-oracle.price')
    expect(builder.errors()).toEqual([])
  }
})

it('agrees once on the result of a Formula', () => {
  const builder = withPrice().drop('price-oracle', PRICE)
  builder.drop('formula', { expression: '(a + b) / 2', inputs: { a: 'price(ETH/USD)', b: 'price(ETH/USD)' } })
  builder.wire('price-oracle.price', 'formula.a').wire('price-oracle-2.price', 'formula.b').add('feed-write')
  expect(builder.ofKind('agree')).toHaveLength(1)
  expect(builder.sourceOf(AGREED)).toBe('formula.result')
})

it('leaves a reader that leads to a source, or that takes a document apart', () => {
  const builder = withField().add('text-template').add('http-fetch', { url: 'https://api.example.com/' })
  builder.select('json-select').add('feed-write').select('http-fetch').add('notify', MESSAGE)
  expect(builder.sourceOf('feed-write.value')).toBe(AGREED)
  expect(['text-template.value', 'json-select.json'].map(builder.sourceOf)).toEqual(['json-select.value', 'http-fetch.body'])
  expect(builder.errors()).toEqual([])
})

it.each([
  ['contract-write', TRANSFER, 'value'],
  ['contract-write', { signature: 'settle(uint256 gameId)' }, 'gameId'],
  ['contract-write', { signature: 'mint(uint256 value)' }, 'value'],
  ['safe-calls', {}, 'amount'],
  ['safe-calls', {}, 'onceId'],
  ['dedupe', {}, 'value'],
])('chooses Identical for %s %j at %s, also through a transform and in place of its Median', (brick, config, port) => {
  const input = `${brick}.${port}`
  const gated = () => withField().add('condition', { right: '5' }).add('notify', MESSAGE).drop(brick, config)
  const builders = [
    withField().drop(brick, config).wire('json-select.value', input),
    gated().wire(AGREED, input),
    gated().wire('json-select.value', input),
    gated().select('auto-agree').add('round').wire('round.value', input),
  ]
  for (const builder of builders) expect(builder.ofKind('agree')).toEqual(['auto-agree:identical'])
})

it('keeps Median for a price beside an address', () => {
  const builder = withPrice().drop('contract-write', { signature: 'setPrice(address token, uint256 price)' })
  expect(builder.wire('price-oracle.price', 'contract-write.price').ofKind('agree')).toEqual(['auto-agree:median'])
})

it('follows a change of the value’s type', () => {
  expect(withField().add('notify', MESSAGE).set('json-select', 'as', 'text').ofKind('agree')).toEqual(['auto-agree:identical'])
})

it('gives way to the user’s own agree brick', () => {
  const through = { in: 'value', out: 'value' }
  const builders = ['auto-agree', 'feed-write'].map((node) => {
    const builder = withCondition().add('feed-write')
    builder.state().add((graph) => spliceNode(graph, { id: 'mean-trimmed', version: 1 }, { node, port: 'value' }, through))
    return builder
  })
  for (const builder of [...builders, withCondition().add('feed-write').select('price-oracle').add('mean-trimmed')]) {
    expect(builder.ofKind('agree')).toEqual(['mean-trimmed:mean-trimmed'])
    expect(['condition.left', 'feed-write.value'].map(builder.sourceOf)).toEqual(['mean-trimmed.value', 'mean-trimmed.value'])
    expect(builder.errors()).toEqual([])
  }
})

it('leaves a deleted agreement deleted, and offers one fix for all its readers', () => {
  const builder = withCondition().add('feed-write').add('notify', MESSAGE).remove('auto-agree')
  for (const input of ['condition.left', 'feed-write.value', 'notify.value']) builder.wire('price-oracle.price', input)
  builder.set('condition', 'right', '1')
  expect(builder.ofKind('agree')).toEqual([])

  const reloaded = builderOf(builder.graph()).set('condition', 'right', '2')
  const [problem, ...others] = problemsOf(reloaded)
  expect(others).toEqual([])
  expect(problem?.fix?.title).toBe('Insert Median')
  const edit = problem?.fix && applyFix(reloaded.graph(), problem.fix, reloaded.state().catalogue)
  const fixed = builderOf(edit?.graph)
  expect(fixed.ofKind('agree')).toEqual(['median:median'])
  expect(fixed.errors()).toEqual([])
})

it('agrees again after an undo, and for a new source with the id of a deleted one', () => {
  const undone = withPrice().add('feed-write')
  undone.state().undo()
  expect(undone.select('price-oracle').add('feed-write').ofKind('agree')).toHaveLength(1)
  const rebuilt = withPrice().add('feed-write').remove('auto-agree').remove('price-oracle').drop('price-oracle', PRICE)
  expect(rebuilt.wire('price-oracle.price', 'feed-write.value').ofKind('agree')).toHaveLength(1)
})

it('adds no agreement that the compiler would refuse', () => {
  const builder = builderOf().add('webhook', { auth: 'none' }).add('json-select', { path: '$.a' }).add('feed-write')
  expect(builder.errors()).not.toContain('gateway_untrusted')
  expect(builder.ofKind('agree')).toEqual([])
})
