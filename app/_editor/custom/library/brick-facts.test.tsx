import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { brickFile } from '@/engine/core'
import { BrickFacts } from './brick-facts'
import { builtIns } from './built-ins'
import { definitionOf, fileOf, nodeOf } from './custom-brick.fixture'
import { KeyWarning } from './key-warning'

const fetch = nodeOf('fetch', 'http-fetch', { url: 'https://api.example.com/', headers: { authorization: 'Bearer k3J9xQ2mZ7pL4vT8wR1n' } })

describe('BrickFacts', () => {
  it('shows the help as text, and never says “None” of a brick that it cannot read', () => {
    const definition = definitionOf({
      help: '<b>Safe</b>',
      nodes: [fetch, nodeOf('code', 'script'), nodeOf('new', 'teleport')],
      outputs: [{ name: 'body', label: 'Body', type: 'no such type', from: { node: 'fetch', port: 'body' } }],
    })
    const html = renderToStaticMarkup(<BrickFacts file={brickFile(definition)} definition={definition} />)
    for (const text of ['&lt;b&gt;Safe', 'api.example.com', 'Contains a Script', 'cannot be determined', 'None found, but'])
      expect(html).toContain(text)
  })
})

describe('KeyWarning', () => {
  const file = fileOf({ nodes: [{ ...fetch, disabled: true }] })

  it('finds a key in a disabled brick inside a custom brick', () => {
    expect(renderToStaticMarkup(<KeyWarning graph={file} catalogue={builtIns} />)).toContain('of test-fetch')
  })

  it('ignores bricks that are not selected', () => {
    expect(renderToStaticMarkup(<KeyWarning graph={file} catalogue={builtIns} ids={new Set()} />)).toBe('')
  })
})
