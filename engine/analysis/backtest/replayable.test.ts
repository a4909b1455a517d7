import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { explainNoBacktest } from './replayable'
import { backtestSubjectOf } from './subject'

const catalogue = catalogueOf(bricks)
const DEMO = 'public/templates/eth-usd-demo.json'

it('offers a backtest for exactly the workflows that can be backtested', () => {
  const triggers = readdirSync('bricks').filter((id) => bricks.some((brick) => brick.id === id && brick.kind === 'trigger'))
  const files = [...triggers.map((id) => `bricks/${id}/example.json`), DEMO]
  const refused = files.filter((file) => {
    const graph = graphSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
    const { compiled } = compile(graph, catalogue)
    const reason = compiled && explainNoBacktest(compiled, catalogue)
    if (reason === undefined) expect(backtestSubjectOf(graph, catalogue).output, file).toBeDefined()
    else expect(() => backtestSubjectOf(graph, catalogue), file).toThrow(reason)
    return reason !== undefined
  })
  expect(refused).toEqual(expect.arrayContaining(['bricks/manual/example.json', 'bricks/webhook/example.json']))
  expect(refused).not.toContain(DEMO)
})
