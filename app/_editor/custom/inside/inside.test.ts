import { describe, expect, it } from 'vitest'
import { compile, graphOfDefinition } from '@/engine/core'
import { staleReason } from '../../dry-run/stale-reason'
import { stepName } from '../../show/step-names'
import { compileGraph } from '../../state/compiled'
import { catalogue, fetcher, node, wire, workflowWith, wrapper } from '../custom.fixture'
import { ownDiagnostics, setExposed, validExposedPorts } from './edit-ports'
import { instanceCompileResult, instanceGraph } from './inside-view'

describe('the inside of an instance', () => {
  it('has the bundle’s ids, the instance’s values and the wires from outside', () => {
    const graph = workflowWith(wrapper, { url: 'https://b.example/' })
    const { nodes, wires } = instanceGraph(graph, 'one-get')
    expect(nodes).toMatchObject([{ id: 'one-get-get', config: { url: 'https://b.example/' } }])
    expect(wires).toEqual([wire('start.run', 'one-get-get.run')])
    expect(stepName(graph, catalogue, 'one-get-get')).toBe('Wrapper › Fetcher › HTTP fetch')
  })

  it('shows a diagnostic at the brick that leads to it, on each level', () => {
    const graph = workflowWith(wrapper, { url: 'no URL' })
    const at = (id: string) => instanceCompileResult(graph, id, compileGraph(graph, catalogue)).result.diagnostics
    expect(at('one')).toMatchObject([{ code: 'bad_config', node: 'one-get', inside: { node: 'one-get-get' } }])
    expect(at('one-get')).toMatchObject([{ code: 'bad_config', node: 'one-get-get', path: 'url' }])
  })

  it('is stale after a change inside its definition, as is what reads it', () => {
    const ran = workflowWith(fetcher)
    const changed = { ...fetcher, nodes: [node('get', 'http-fetch', { url: 'https://a.example/', method: 'POST' })] }
    const now = { ...ran, meta: { ...ran.meta, definitions: [changed] } }
    expect(['start', 'one', 'one-get', 'pick'].filter((id) => staleReason(ran, now, id))).toEqual(['one', 'one-get', 'pick'])
  })
})

describe('editing a custom brick', () => {
  const graph = graphOfDefinition(fetcher)
  const ports = { inputs: fetcher.inputs, outputs: fetcher.outputs }
  const body = { side: 'outputs', ref: { node: 'get', port: 'body' }, label: 'Other', type: 'json' } as const

  it('reports nothing that a workflow supplies', () => {
    expect(ownDiagnostics(compile(graph, catalogue).diagnostics, ports)).toEqual([])
  })

  it('reports a brick that nothing starts once its input is hidden', () => {
    expect(ownDiagnostics(compile(graph, catalogue).diagnostics, { ...ports, inputs: [] })).toMatchObject([{ code: 'unreachable' }])
  })

  it('gives a port its name and label back when it is exposed again', () => {
    const hidden = setExposed(ports, ports, body, false)
    expect(hidden.outputs).toEqual([])
    expect(setExposed(hidden, ports, body, true)).toEqual(ports)
  })

  it('starts several bricks from one run input', () => {
    const run = { side: 'inputs', ref: { node: 'more', port: 'run' }, label: 'Run', type: 'signal' } as const
    expect(setExposed(ports, ports, run, true).inputs).toMatchObject([{ name: 'run', to: [{ node: 'get' }, { node: 'more' }] }])
  })

  it('drops the ports of a removed brick, and an input that is wired inside', () => {
    const { views } = compileGraph(graph, catalogue)
    expect(validExposedPorts(ports, graph, views)).toEqual(ports)
    expect(validExposedPorts(ports, { ...graph, nodes: [] }, views)).toEqual({ inputs: [], outputs: [] })
    expect(validExposedPorts(ports, { ...graph, wires: [wire('more.done', 'get.run')] }, views).inputs).toEqual([])
  })
})
