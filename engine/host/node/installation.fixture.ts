import { writeFileSync } from 'node:fs'
import type { Hex } from 'viem'
import { serveNodes } from '../../adapters/nodes/serve-nodes.fixture'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { Installation } from '../../runtime/testing/installation.fixture'
import { secondGeneration } from '../../runtime/testing/second-generation.fixture'
import { seededKey } from '../../runtime/testing/seed.fixture'
import { LOCAL_CHAIN } from './chains'
import { initFolder, type NodeFolder } from './folder'
import { createTestNode, type TestNode, type TestNodeOptions } from './node-process.fixture'

/** Creates a folder whose key the seed decides, because operators take turns in the order of their addresses. */
function provideFolder(dir: string): NodeFolder {
  const folder = initFolder(dir, seededKey('node'))
  // A node assumes that an imported key has signed before, unless it has this mark.
  writeFileSync(folder.paths.unusedKey, folder.signer.address, { mode: 0o600 })
  return folder
}

/** Serves a test installation’s node endpoint, and creates nodes that admit its owner and may reach its chain and its source. */
export async function openNodeHub({ engine, anvil, owner, source }: Installation) {
  const server = await serveNodes(engine)
  const nodes: TestNode[] = []

  function create(name: string, options: Partial<TestNodeOptions> = {}): TestNode {
    const defaults = { name, at: server.origin, rpc: { [LOCAL_CHAIN]: anvil.url }, owners: [owner.key], allow: [source.host] }
    const node = createTestNode({ ...defaults, provideFolder, ...options })
    nodes.push(node)
    return node
  }

  return {
    origin: server.origin,
    create,
    /** Creates a node that an admin has added as an operator. It is not started. */
    async add(name: string, options?: Partial<TestNodeOptions>): Promise<TestNode> {
      const node = create(name, options)
      await engine.addOperator({ name, address: node.address })
      return node
    },
    async close() {
      await Promise.all(nodes.map((node) => node.close()))
      await server.close()
    },
  }
}

/** The terms that name these nodes as a deployment’s operators. */
export const runBy = (nodes: readonly { name: string; address: Hex }[]): Partial<DeploymentTerms> =>
  secondGeneration(nodes.toSorted((a, b) => (a.address < b.address ? -1 : 1)))
