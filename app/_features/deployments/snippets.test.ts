import { transform } from 'esbuild'
import solc from 'solc'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { receiverSnippet, type SnippetFeed, soliditySnippet, viemSnippet } from './snippets'

const feed: SnippetFeed = {
  address: `0x${'ab'.repeat(20)}`,
  chainId: 31337,
  decimals: 8,
  description: 'ETH / USD\n*/ évil',
  writeGapMs: 360_000,
}

const output = z.object({ errors: z.array(z.object({ severity: z.string(), message: z.string() })).default([]) })
/** What the compiler says about a source; pragmas and addresses included. */
function complaints(source: string): string[] {
  const input = {
    language: 'Solidity',
    sources: { 'Snippet.sol': { content: source } },
    settings: { outputSelection: { '*': { '*': ['abi'] } } },
  }
  return output.parse(JSON.parse(solc.compile(JSON.stringify(input)))).errors.map(({ message }) => message)
}

describe('the snippets', () => {
  it('in Solidity compile without a warning, whatever the feed calls itself', () => {
    expect(complaints(soliditySnippet(feed))).toEqual([])
    expect(complaints(receiverSnippet(feed.address))).toEqual([])
  })
  it('would be refused with an address that is not checksummed, so ours is', () => {
    expect(complaints(soliditySnippet(feed).replace(/0x[0-9a-fA-F]{40}/, feed.address))).not.toEqual([])
  })
  it('in Solidity refuse an answer that is older than the feed lets one get', () => {
    expect(soliditySnippet(feed)).toContain('MAX_AGE = 7 minutes;')
    expect(soliditySnippet({ ...feed, writeGapMs: 86_400_000 })).toContain('MAX_AGE = 1584 minutes;')
    expect(complaints(soliditySnippet({ ...feed, writeGapMs: null }))).toEqual([])
  })
  it('in Solidity say that they revert during a closure, and offer a limit that covers it', () => {
    const snippet = soliditySnippet({ ...feed, closedGapMs: 172_800_000 })
    expect(snippet).toMatch(/\n {2}uint256 constant MAX_AGE = 7 minutes;.+reverts during.+\/\/ uint256 constant MAX_AGE = 2881 minutes;/s)
    expect(complaints(snippet)).toEqual([])
    expect(soliditySnippet({ ...feed, closedGapMs: feed.writeGapMs })).toBe(soliditySnippet(feed))
  })
  // What tsx makes of a .ts in a project that `npm init` has just made, which is none of modules.
  it('for viem run as TypeScript in a new project', async () => {
    const { code } = await transform(viemSnippet(feed, null), { loader: 'ts', format: 'cjs' })
    expect(code).toContain('require("viem")')
  })
  it('for viem name the address, the decimals and the chain’s own RPC', () => {
    const code = viemSnippet(feed, 'http://127.0.0.1:8545')
    expect(code).toContain("http('http://127.0.0.1:8545')")
    expect(code).toContain('formatUnits(answer, 8)')
    expect(code.split('\n').filter((line) => line.includes('évil'))).toEqual([])
  })
})
