import { getAddress } from 'viem'

/** What the code snippets need to know about a feed. */
export interface SnippetFeed {
  address: string
  chainId: number
  decimals: number
  /** The feed’s on-chain description, such as `ETH / USD`. */
  description: string
  /** The longest time between writes while the feed is open and nothing fails, or null if unknown. */
  writeGapMs: number | null
  /** The same across a planned closure, if the feed has any. */
  closedGapMs?: number | null | undefined
}

const MINUTE_MS = 60_000

const inMinutes = (ms: number) => `${Math.ceil(ms / MINUTE_MS)} minutes`

/** Declares and explains the maximum age of an answer. It allows for a slow write, but detects a feed that has stopped. */
function maxAgeLines({ writeGapMs, closedGapMs }: SnippetFeed): string[] {
  const declare = (age: string) => `uint256 constant MAX_AGE = ${age};`
  if (writeGapMs === null) return ['// This feed has no write schedule. Set the maximum age that you accept.', declare('2 hours')]
  const allow = (gapMs: number) => declare(inMinutes(gapMs + Math.max(MINUTE_MS, writeGapMs / 10)))
  if (!closedGapMs || closedGapMs <= writeGapMs)
    return [`// Written within ${inMinutes(writeGapMs)}, whether the value moves or not.`, allow(writeGapMs)]
  return [
    `// While open, written within ${inMinutes(writeGapMs)}, whether the value moves or not.`,
    allow(writeGapMs),
    `// latest() reverts during a planned closure, which lasts up to ${inMinutes(closedGapMs)}.`,
    '// This limit accepts the last value instead, but also hides an outage for that long:',
    `// ${allow(closedGapMs)}`,
  ]
}

/** Sanitises a description for use in a line comment of Solidity or JavaScript. */
const comment = (text: string): string => text.replace(/[^\x20-\x7e]/g, '').slice(0, 64)

/** A contract that reads the feed and refuses an old answer. */
export const soliditySnippet = (feed: SnippetFeed): string => `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;

interface AggregatorV3Interface {
  function latestRoundData()
    external
    view
    returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound);
}

contract FeedReader {
  // ${comment(feed.description)}, ${feed.decimals} decimals
  AggregatorV3Interface constant FEED = AggregatorV3Interface(${getAddress(feed.address)});
  ${maxAgeLines(feed).join('\n  ')}

  function latest() external view returns (int256 answer) {
    uint256 updatedAt;
    (, answer, , updatedAt, ) = FEED.latestRoundData();
    require(block.timestamp <= updatedAt + MAX_AGE, "stale");
  }
}
`

/** A script that reads the feed with viem. Its file extension makes it an ES module, regardless of the surrounding project’s settings. */
export const viemSnippet = (
  { address, chainId, decimals, description }: SnippetFeed,
  rpcUrl: string | null,
): string => `// npm install viem, save this as feed.mjs (or feed.mts), and run: node feed.mjs
import { createPublicClient, formatUnits, http, parseAbi } from 'viem'

// ${comment(description)}, chain ${chainId}
const client = createPublicClient({ transport: http('${rpcUrl ?? 'https://your-rpc.example'}') })

async function main() {
  const [, answer, , updatedAt] = await client.readContract({
    address: '${getAddress(address)}',
    abi: parseAbi(['function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)']),
    functionName: 'latestRoundData',
  })
  console.log(formatUnits(answer, ${decimals}), new Date(Number(updatedAt) * 1000))
}

main()
`

/** A base contract whose modifier accepts only calls from this deployment’s forwarder. */
export const receiverSnippet = (forwarder: string): string => `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;

abstract contract OnlyPhatBricks {
  address constant FORWARDER = ${getAddress(forwarder)};

  modifier onlyForwarder() {
    require(msg.sender == FORWARDER, "not this deployment");
    _;
  }
}
`
