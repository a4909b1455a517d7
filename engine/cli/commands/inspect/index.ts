import { parseArgs } from 'node:util'
import { isAddress } from 'viem'
import { type Command, EXIT, onlyFile, UsageError } from '../../command'
import { checkLine } from '../../outcome/check-line'
import { readPlain } from '../../read-graph'
import { oneLine } from '../../terminal/safe-console'
import { type Hints, lower, withChainReader } from './chain-reader'
import { checkEvidence, hintsIn, signedTermsOf } from './check-evidence'
import { inspectionRows } from './describe'
import { committeesOf, findChanges } from './find-changes'
import { inspectFeed } from './inspect-feed'
import { type Inspection, inspectionSchema } from './inspection'
import { type Judgement, judge, limitsOf, warningsOf } from './judge'

const OPTIONS = { rpc: { type: 'string' }, evidence: { type: 'string' }, expect: { type: 'string' }, json: { type: 'boolean' } } as const
const LABEL_WIDTH = 20

/** `phat inspect`: says whom the reader of a feed trusts. */
export const command: Command = {
  help: `phat inspect ADDRESS --rpc URL [--evidence FILE] [--expect FILE] [--json]

Shows whom you trust if you read a feed on an EVM chain: whether its code is a released one, who can write to it, who controls it, which move is pending, and how old its value is. It needs no installation, and sends no transaction.

--rpc       A node of the feed’s chain. The command trusts it, and never prints its URL.
--evidence  The evidence of a recent run. It is verified, and its signers must be the feed’s committee.
            It adds the owner, the approvers and the sources.
--expect    An earlier output of --json. A change of trust since then fails the command. A new value does not.
--json      Print {ok, verdict, summary, chain, address, block, code, feed, terms, checks, changes, warnings, limits}.

Exit 0: a known committee writes the feed or, with --expect, nothing has changed. There may be warnings.
1: the address is not a feed, no committee writes it, the evidence does not match, or something has changed.
3: the answer is unknown, for example because the node has pruned its history, or a file cannot be read.
5: nothing differs, but the evidence is signed, and was not replayed. See “phat verify”.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const typed = onlyFile(positionals, 'feed address')
    if (!isAddress(typed)) throw new UsageError('The address must be 0x and 40 hex digits, with a valid checksum if it has capitals.')
    if (values.rpc === undefined) throw new UsageError('Specify a node of the feed’s chain with --rpc URL.')
    const address = lower(typed)
    const expected = values.expect === undefined ? undefined : await readExpected(values.expect, values.evidence !== undefined)
    const verified = values.evidence === undefined ? undefined : await verifyFile(values.evidence)
    const replay = verified?.signed
    const [found, compared] = await withChainReader(values.rpc, mergeHints(replay && hintsIn(replay.evidence), expected), (reader) =>
      Promise.all([inspectFeed(reader, address), replay && checkEvidence(reader, replay, address)]),
    )

    // A feed’s address fixes the controller in its terms. After a move to another controller, no evidence could pass that check again.
    const moved = compared?.checks.find(({ id, ok }) => id === 'chain_controller' && !ok)
    const checks = [...(verified?.checks.filter(({ ok }) => !ok) ?? []), ...(compared?.checks.filter((check) => check !== moved) ?? [])]
    const unreplayed = verified?.notReplayed && verified.checks.at(-1)
    const isMatch = checks.every((check) => check.ok || check === unreplayed)
    const inspection = { ...found, terms: replay && found.feed && isMatch ? signedTermsOf(replay.evidence) : null }
    const changes = expected && findChanges(expected, inspection)
    const judgement = judge(inspection)
    const warnings = [...new Set(warningsOf(inspection, Date.now())), ...(moved ? [moved.detail] : [])]
    const limits = limitsOf(inspection)
    const feedExit = !isMatch || changes?.length ? EXIT.different : exitOf(judgement, expected !== undefined)
    const exit = feedExit === EXIT.ok && unreplayed ? EXIT.notReplayed : feedExit

    const lines = [
      ...[judgement.summary, ''],
      ...inspectionRows(inspection, Date.now()).map(([label, text]) => label.padEnd(LABEL_WIDTH) + text),
      '',
      ...warnings.map((warning) => `warn  ${warning}`),
      ...limits.map((limit) => `note  ${limit}`),
      ...checks.map((check) => checkLine(check, check === unreplayed)),
      ...(changes ?? []).map((change) => `DIFF  ${change}`),
      ...(expected && exit === EXIT.ok ? [`ok    Whom you trust is the same as at block ${expected.block.number}.`] : []),
    ]
    const result = {
      ok: exit === EXIT.ok,
      ...judgement,
      ...inspection,
      checks,
      changes,
      warnings,
      limits,
      notReplayed: verified?.notReplayed,
    }
    console.log(values.json ? JSON.stringify(result, null, 2) : lines.map(oneLine).join('\n').trimEnd())
    return exit
  },
}

function exitOf({ verdict }: Judgement, isExpected: boolean): number {
  if (verdict === 'unknown') return EXIT.refused
  return verdict === 'committee' || (verdict === 'no_committee' && isExpected) ? EXIT.ok : EXIT.different
}

/** Terms that only one side has would go uncompared, so that is refused. */
async function readExpected(file: string, hasEvidence: boolean): Promise<Inspection> {
  const { data } = inspectionSchema.safeParse(await readPlain(file))
  if (!data) throw new UsageError(`${file} is not a result of “phat inspect --json”. Save one, and pass it to --expect.`)
  if (data.terms && !hasEvidence) throw new UsageError(`${file} has an owner, approvers and sources. To compare them, add --evidence.`)
  if (!data.terms && hasEvidence) throw new UsageError(`${file} has no terms to compare the evidence with. Save it again with --evidence.`)
  return data
}

async function verifyFile(file: string) {
  const [{ replayEvidence }, { loadBricksOf }, { loadQuoteVerifier }] = await Promise.all([
    import('../../../analysis/dry-run/verify-evidence'),
    import('../../../host/start/load-catalogue'),
    import('../../../host/start/load-verifier'),
  ])
  return replayEvidence(await readPlain(file), loadBricksOf, loadQuoteVerifier)
}

function mergeHints(hints: Hints | undefined, expected: Inspection | undefined): Hints {
  const writer = expected?.feed?.writer
  const members = expected && committeesOf(expected)?.current?.members
  return {
    deployments: [...(hints?.deployments ?? []), ...(writer?.kind === 'deployment' ? [writer] : [])],
    committees: [...(hints?.committees ?? []), ...(members ? [members] : [])],
  }
}
