import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { Host } from '../../../bricks/kit'
import { blockAt } from '../../../bricks/kit/sighting.fixture'
import { createSketch } from '../../importers/sketch'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { headProgram } from './bundle-programs'
import { evaluate } from './evaluate'

const catalogue = catalogueOf(bricks)
const finalized = { number: '0x5', hash: `0x${'0b'.repeat(32)}`, timestamp: '0x1' }
const chain: Host['chain'] = { request: async () => finalized }

it.each([
  ['eip155:31337', '9'],
  ['eip155:1', '5'],
])('behind block 9 of the local chain, a read of %s is at block %s', async (readChain, block) => {
  const sketch = createSketch(catalogue)
  sketch.add('evm-read', { chain: readChain, finality: 'finalized' }, { run: sketch.add('new-block').port('run') })
  const { compiled } = compile(sketch.finish('Read'), catalogue)
  if (!compiled) throw new Error('The graph does not compile.')
  const program = headProgram(makeBundle(compiled).content, catalogue)
  const { traces } = await evaluate({ program, host: { chain }, nowMs: 9000, trigger: blockAt(9000, 9) })
  expect(traces['evm-read']?.outputs.block).toBe(block)
})
