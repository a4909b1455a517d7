import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { type Abi, encodeDeployData, encodeFunctionData, type Hex } from 'viem'
import { assert } from 'vitest'
import type { TestChain } from '../conformance/chain.fixture'

const ARTIFACTS = path.join(import.meta.dirname, 'node_modules/@aave/core-v3/artifacts/contracts')

interface Artifact {
  abi: Abi
  bytecode: Hex
  /** The byte offsets of each library’s address, by its file and its name. */
  linkReferences: Record<string, Record<string, { start: number }[]>>
}

const readArtifact = (file: string): Artifact =>
  JSON.parse(readFileSync(path.join(ARTIFACTS, file, `${path.basename(file, '.sol')}.json`), 'utf8'))

/** Creates and calls Aave’s contracts from their published bytecode. A contract is named by its file under `contracts/`. */
export function openArtifacts(chain: TestChain) {
  assert(existsSync(ARTIFACTS), 'This test needs Aave’s contracts. Install them with: npm ci --prefix e2e/aave')
  const libraries = new Map<string, Hex>()

  function attach(file: string, address: Hex) {
    const { abi } = readArtifact(file)
    const call = (functionName: string, ...args: unknown[]) =>
      chain.send({ to: address, data: encodeFunctionData({ abi, functionName, args }) })
    return { address, call }
  }

  async function create(file: string, ...args: unknown[]): Promise<ReturnType<typeof attach>> {
    const { abi, bytecode, linkReferences } = readArtifact(file)
    let code = bytecode.slice(2)
    for (const [library, places] of Object.entries(linkReferences)) {
      const address = libraries.get(library) ?? (await create(path.relative('contracts', library))).address
      libraries.set(library, address)
      for (const { start } of Object.values(places).flat()) code = code.slice(0, 2 * start) + address.slice(2) + code.slice(2 * start + 40)
    }
    const { contractAddress } = await chain.send({ data: encodeDeployData({ abi, bytecode: `0x${code}`, args }) })
    assert(contractAddress)
    return attach(file, contractAddress)
  }

  return { attach, create }
}
