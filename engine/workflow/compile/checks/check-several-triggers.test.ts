import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import chainEvent from '../../../../bricks/chain-event'
import { fixesOf } from '../../graph/diagnostic'
import { graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'

function diagnose(chain = 'eip155:31337') {
  const trigger = (id: string, config: object) => ({
    id,
    brick: 'chain-event',
    version: chainEvent.version,
    position: { x: 0, y: 0 },
    config: { contract: `0x${'1'.repeat(40)}`, event: `${id}(address owner)`, ...config },
  })
  const nodes = [trigger('added', {}), trigger('removed', { chain })]
  const graph = graphSchema.parse({ format: 'phat.graph/1', name: 'Two', nodes, wires: [], meta: {} })
  const found = compile(graph, catalogueOf(bricks)).diagnostics.find(({ code }) => code === 'several_triggers')
  return { message: found.message, fixes: fixesOf(found).map(({ kind }) => kind) }
}

it('points a second Chain event to the setting that replaces it', () => {
  const message = expect.stringContaining(`“${chainEvent.config.shape.moreEvents.meta().title}”`)
  expect(diagnose()).toEqual({ message, fixes: ['remove-node'] })
})

it('asks for a second workflow if the chains differ', () => {
  expect(diagnose('eip155:1').message).toContain('split the workflow in two')
})
