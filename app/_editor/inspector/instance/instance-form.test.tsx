import * as Tooltip from 'radix-ui/tooltip'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { brickFile, definitionOfGraph, emptyGraph, findBrick, type Parameter, withParameters } from '@/engine/core'
import { EditorProvider } from '../../state/context'
import { createEditorStore } from '../../state/store'
import { InstanceForm } from './instance-form'

const wait: Parameter = { name: 'wait', label: 'Wait', type: 'number', default: 7000, settings: [{ node: 'a', path: ['timeoutMs'] }] }
const inside = withParameters(
  { ...emptyGraph(), nodes: [{ id: 'a', brick: 'http-fetch', version: 1, config: {}, position: { x: 0, y: 0 } }] },
  [wait],
)
const definition = definitionOfGraph(inside, {
  id: 'custom:fetch',
  version: 1,
  name: 'Fetch',
  icon: 'box',
  help: '',
  inputs: [],
  outputs: [],
})

function render(parameters: Parameter[], readOnly = false): string {
  const graph = withParameters(brickFile(definition), parameters)
  const store = createEditorStore(bricks, graph, { readOnly })
  const [node] = graph.nodes
  const brick = findBrick(store.getState().catalogue, definition.id, 1)
  if (!node || !brick) throw new Error('The brick file has no instance.')
  return renderToStaticMarkup(
    <Tooltip.Provider>
      <EditorProvider store={store}>
        <InstanceForm node={node} brick={brick} definition={definition} diagnostics={[]} />
      </EditorProvider>
    </Tooltip.Provider>,
  )
}

it('shows a parameter’s default in the widget of the setting inside, and offers to promote it', () => {
  const html = render([])
  expect(html).toContain('value="7"')
  expect(html).toContain('aria-label="Make parameter"')
})

it('names the workflow’s parameter that fills a setting, and lets only an editor change that', () => {
  const outer = [{ ...wait, name: 'timeout', default: 9000, settings: [{ node: 'fetch', path: ['wait'] }] }]
  expect(render(outer)).toMatch(/Edit parameter.*value="9".*timeout.*Detach/)
  expect(render(outer, true)).toContain('timeout')
  expect(render(outer, true)).not.toMatch(/Edit parameter|Detach/)
})
