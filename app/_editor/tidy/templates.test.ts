import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { bricks } from '@/bricks'
import { catalogueOf, compile, findBrick, graphSchema, parseGraph } from '@/engine/core'
import { usedPorts } from '../edit/used-ports'

const catalogue = catalogueOf(bricks)

const graphFiles = [
  ...readdirSync('public/templates').flatMap((file) => (file.endsWith('.json') ? `public/templates/${file}` : [])),
  ...bricks.map(({ id }) => `bricks/${id}/example.json`),
]

it('lays no brick of a template or example on another', () => {
  const overlaps = [...new Set(graphFiles)].flatMap((file) => {
    const graph = graphSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
    const views = compile(graph, catalogue).nodes
    const used = usedPorts(graph.wires)
    const boxes = graph.nodes.map((node) => {
      const brick = findBrick(withCustomBricks(catalogue, graph), node.brick, node.version)
      return { id: node.id, ...node.position, ...brickLayoutOf(node, brick, views[node.id], used(node.id), false) }
    })
    return boxes.flatMap((a, at) =>
      boxes
        .slice(at + 1)
        .filter((b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height)
        .map((b) => `${file}: ${a.id} and ${b.id}`),
    )
  })
  expect(overlaps).toEqual([])
})

it('draws no kink between a template’s trigger and the first brick below it', () => {
  const kinks = readdirSync('public/templates')
    .filter((file) => file.endsWith('.json'))
    .flatMap((file) => {
      const parsed = parseGraph(JSON.parse(readFileSync(`public/templates/${file}`, 'utf8')))
      if (!parsed.ok) throw new Error(`${file} does not parse.`)
      const { graph } = parsed
      const views = compile(graph, catalogue).nodes
      const used = usedPorts(graph.wires)
      const [trigger, ...others] = graph.nodes.map((node) => {
        const { width } = brickLayoutOf(
          node,
          findBrick(withCustomBricks(catalogue, graph), node.brick, node.version),
          views[node.id],
          used(node.id),
          false,
        )
        return { id: node.id, centre: node.position.x + width / 2, y: node.position.y }
      })
      const [first] = others
        .filter(({ id }) => graph.wires.some(({ from, to }) => from.node === trigger?.id && to.node === id && to.port === 'run'))
        .sort((a, b) => a.y - b.y)
      const offset = trigger && first ? first.centre - trigger.centre : 0
      return offset !== 0 && Math.abs(offset) <= 48 ? [`${file} ${offset}`] : []
    })
  expect(kinks).toEqual([])
})
