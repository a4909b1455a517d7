import { randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { emptyGraph, encodeShare } from '@/engine/core'
import { fileOf, nodeOf } from '../custom/library/custom-brick.fixture'
import { brickPreviewPath, parseImport } from './parse-import'

const codeOf = (text: string) => {
  const read = parseImport(text)
  return read.kind === 'graph' && !read.parsed.ok ? read.parsed.diagnostics[0]?.code : read.kind
}

describe('pasted text', () => {
  it('may be a graph file or a link’s payload', () => {
    const graph = emptyGraph('Rain')
    for (const text of [JSON.stringify(graph), `${encodeShare(graph)}`])
      expect(parseImport(text)).toMatchObject({ kind: 'graph', parsed: { ok: true, graph: { name: 'Rain' } } })
  })
  it('says what is wrong with malformed, oversized and newer input', () => {
    expect(codeOf('hello')).toBe('not_json')
    expect(codeOf('{"format":"phat.graph/5"}')).toBe('newer_format')
    expect(codeOf('{"a":1}')).toBe('not_a_graph')
    expect(codeOf(`{"x":"${'a'.repeat(1_000_001)}"}`)).toBe('too_large')
    expect(codeOf('https://bricks.example/s#v1.AAAA')).toBe('bad_share')
    expect(codeOf('https://bricks.example/s#v9.AAAA')).toBe('newer_share')
  })
})

describe('an imported brick file', () => {
  const file = fileOf({ nodes: [nodeOf('code', 'script', { code: randomBytes(20_000).toString('hex') })] })
  it('is previewed from the fragment, however large it is', () => {
    expect(parseImport(`https://bricks.example${brickPreviewPath(file)}`)).toEqual({ kind: 'graph', parsed: { ok: true, graph: file } })
  })
  it('is a workflow if its instance has values', () => {
    expect(brickPreviewPath({ ...file, nodes: file.nodes.map((node) => ({ ...node, config: { pair: 'BTC/USD' } })) })).toBeUndefined()
  })
})
