import { expect, it } from 'vitest'
import { boundsOf } from '@/app/_graph/geometry'
import { builderOf, PAYOUT } from '../plumbing/builder.fixture'
import { sizeOf } from './place-next'

type Builder = ReturnType<typeof builderOf>

const withSource = () => builderOf().add('http-fetch', { url: 'https://api.example.com/' })
const addValue = (builder: Builder, path: string) => builder.select('http-fetch').add('json-select', { path })
const addTestedValue = (builder: Builder, path: string) => addValue(builder, path).add('condition', { right: '50' })

function boxesOf({ graph, state }: Builder) {
  const context = { graph: graph(), catalogue: state().catalogue, views: state().compiled.views }
  return graph().nodes.map((node) => {
    const { width, height } = sizeOf(context, node)
    return { id: node.id, ...node.position, width, height }
  })
}

/** The ids of the bricks in each column, from the top. */
function columnsOf(builder: Builder): string[][] {
  const columns: string[][] = [[], [], [], []]
  for (const { id, x } of boxesOf(builder).sort((a, b) => a.y - b.y)) columns[Math.round(Math.abs(x) / 272)]?.push(id)
  return columns
}

const overlapsIn = (builder: Builder) =>
  boxesOf(builder).filter((a, at, all) =>
    all.slice(0, at).some((b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height),
  )

it('stacks what a Condition starts below it, so that the workflow fits at 70 % under the dry run’s bar', () => {
  const builder = addTestedValue(withSource(), '$.a').add('contract-write', PAYOUT).answer('contract-write', 'once')
  expect(columnsOf(builder).at(-1)).toEqual(['condition', 'once', 'contract-write'])
  const { width = Infinity, height = Infinity } = boundsOf(boxesOf(builder)) ?? {}
  expect(Math.min(840 / width, 570 / height)).toBeGreaterThan(0.7)
})

it('puts a second write of one Condition beside the first', () => {
  const builder = addTestedValue(withSource(), '$.a').add('contract-write', PAYOUT).add('contract-write', PAYOUT)
  const [first, second] = boxesOf(builder).filter(({ id }) => id.startsWith('contract-write'))
  expect(second?.y).toBe(first?.y)
  expect(overlapsIn(builder)).toEqual([])
})

it('gives each value a row with its agreement and Condition, and moves a write that is in the way down', () => {
  const builder = addTestedValue(withSource(), '$.a').add('contract-write', PAYOUT).answer('contract-write', 'once')
  addTestedValue(builder, '$.b').wire('condition-2.true', 'condition.run')
  const [, values, agreements, last] = columnsOf(builder)
  expect(last).toEqual(['condition', 'condition-2', 'once', 'contract-write'])
  // A Median is taller than a reader with one row, so the second one starts a little lower than its value.
  const valueBeside = (id: string) => {
    const boxes = boxesOf(builder)
    const top = boxes.find((box) => box.id === id).y
    return boxes.find((box) => values.includes(box.id) && top >= box.y && top < box.y + box.height / 2)?.id
  }
  expect(values).toHaveLength(2)
  expect(agreements.map(valueBeside)).toEqual(values)
  expect(last.slice(0, 2).map(valueBeside)).toEqual(values)
  expect(overlapsIn(builder)).toEqual([])
})
