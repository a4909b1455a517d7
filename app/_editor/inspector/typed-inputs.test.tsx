import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph } from '@/engine/core'
import { setInputValue } from '../edit/config'
import { addNode, connect } from '../edit/nodes'
import { EditorProvider } from '../state/context'
import { createEditorStore } from '../state/store'
import { openInputs, TypedInputs } from './typed-inputs'

const brick = (id: string) => ({ id, version: 1 })
const origin = { x: 0, y: 0 }
const base = addNode(addNode(emptyGraph(), brick('constant'), origin).graph, brick('convert'), origin).graph
const wired = connect(base, { node: 'constant', port: 'value' }, { node: 'convert', port: 'value' }).graph

it('names a parameter’s Solidity type, and shows a refusal with its fix at the field', () => {
  const write = bricks.find(({ id }) => id === 'contract-write')
  if (!write) throw new Error('The Contract write brick is missing.')
  const config = { signature: 'f((address to, uint8[] shares)[2] legs, uint8 count)', $inputs: { count: '300' } }
  const node = { id: 'write', brick: write.id, version: write.version, config, position: origin }
  const fix = { kind: 'set-config', title: 'Use 255', node: 'write', path: '$inputs.count', value: '255' } as const
  const diagnostic = { severity: 'warning', code: 'overflow', node: 'write', port: 'count', message: 'It is too large.', fix } as const
  const html = renderToStaticMarkup(
    <EditorProvider store={createEditorStore(bricks, { ...emptyGraph(), nodes: [node] })}>
      <TypedInputs node={node} brick={write} diagnostics={[{ ...diagnostic, kind: 'warning' }]} />
    </EditorProvider>,
  )
  for (const text of ['(address, uint8[])[2]', '[[to, [123, …]], …]', 'It is too large.', 'Use 255']) expect(html).toContain(text)
})

it('offers a field for each input without a wire, and takes an emptied value out whole', () => {
  const typed = setInputValue(wired, 'convert', 'rate', '0.9').graph
  const nodeOf = (graph: typeof typed) => {
    const node = graph.nodes.find(({ id }) => id === 'convert')
    if (!node) throw new Error('It was added.')
    return node
  }
  const view = compile(typed, catalogueOf(bricks)).nodes.convert
  expect(openInputs(nodeOf(typed), 'transform', view, typed)).toEqual([{ port: 'rate', title: 'Rate', type: 'decimal', value: '0.9' }])
  expect(nodeOf(setInputValue(typed, 'convert', 'rate', undefined).graph).config).toEqual({})
  const convert = bricks.find(({ id }) => id === 'convert')
  if (!convert) throw new Error('The Convert brick is missing.')
  const html = renderToStaticMarkup(
    <EditorProvider store={createEditorStore(bricks, typed)}>
      <TypedInputs node={nodeOf(typed)} brick={convert} diagnostics={[]} />
    </EditorProvider>,
  )
  expect(html).toContain('value="0.9"')
  expect(html).not.toContain('>Value<')
})
