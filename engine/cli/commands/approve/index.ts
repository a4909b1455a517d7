import { parseArgs } from 'node:util'
import { Fault } from '../../../../bricks/kit'
import { type Approval, approvalSchema } from '../../../protocol/deploy/act'
import { approvalMessage, isApproval } from '../../../protocol/deploy/approvers/approval'
import { formatTime } from '../../../protocol/deploy/format-time'
import { addressOf } from '../../../protocol/deploy/owner-key'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { checkEffect, checkRunningVersion, describeCheck, requireMatch } from '../../approving/check-nodes'
import { checkOperatorsOnChain } from '../../approving/check-operators-on-chain'
import { checkProposedQuotes } from '../../approving/check-proposed-quotes'
import { confirmKey, isConfirmationLink } from '../../approving/confirm-key'
import { describeConsequence, listWarnings, reviewHash, reviewLines } from '../../approving/print-review'
import { isLink } from '../../approving/proposal-link'
import { openProposal, type ProposalSource, type ProposalState } from '../../approving/proposal-source'
import { type Review, reviewProposal } from '../../approving/review-proposal'
import { type Command, EXIT, onlyFile, UsageError } from '../../command'
import { readAddress } from '../../deploying/approver-terms'
import { KEY_OPTIONS, readKey } from '../../deploying/read-key'
import { retryLines } from '../../deploying/retry-preview'
import { changeLines } from '../../deploying/run-values'
import { confirm } from '../../terminal/confirm'
import { quoteWord } from '../../terminal/quote-word'
import { oneLine } from '../../terminal/safe-console'

const OPTIONS = {
  ...KEY_OPTIONS,
  key: { type: 'string' },
  signature: { type: 'string' },
  collateral: { type: 'string', multiple: true },
  rpc: { type: 'string' },
  'require-nodes': { type: 'boolean', default: false },
  text: { type: 'boolean', default: false },
  yes: { type: 'string' },
  json: { type: 'boolean', default: false },
} as const

/** `phat approve`: verifies a proposal, shows it, and adds an approver’s signature. */
export const command: Command = {
  help: `phat approve LINK|FILE [--key-file KEY] [--yes HASH]
phat approve LINK|FILE --text
phat approve LINK|FILE --key ADDRESS --signature HEX [--yes HASH]

Shows what a proposal changes, and signs it as one of the deployment’s approvers after asking you. Without a key, it only shows the proposal.
It verifies the owner’s signature and both versions, and computes their differences and consequences on this machine. You must accept each harmful consequence. The rehearsal is the installation’s claim.
It asks each of the deployment’s nodes for the newest version that the node knows. The node signs its answer together with a random challenge, so that an old answer cannot be reused. If the nodes’ version is not the one that the proposal is based on, the command refuses to approve.
After the last approval, it asks the nodes whether they have recorded the change. Either check prints NOT CHECKED if it lacks answers from a quorum.
If the proposed version has an enclave policy, it verifies the proposed operators’ quotes as phat deploy does, and warns if one fails.
The approval that reaches the required number applies the action. For a transfer, the owner then runs phat recover again.
FILE comes from phat deployments replace-owner --out. Your approval is added to the file, so pass it from one approver to the next.
LINK can also be a new approver’s confirmation link. The command then signs a text that only tests your key, and needs no --yes.

  --key-file FILE       the approver’s key, in a format that phat deploy takes
  --key-type TYPE       sr25519 (default), ed25519, ecdsa or ethereum
  --password-file FILE  the password of a JSON export (default: PHAT_KEY_PASSWORD, or a prompt)
  --text                print only the text to sign, for a hardware wallet or another program
  --key ADDRESS         the approver that signed that text
  --signature HEX       its signature, from Ethereum’s personal_sign or a Polkadot wallet’s signRaw
  --collateral FILE|URL Intel’s collateral for those quotes (default: PHAT_COLLATERAL_URL, or Intel)
  --rpc URL             an EVM target chain’s node; refuse unless the operators are that chain’s committee
  --require-nodes       refuse unless a quorum of nodes confirms the running version, and then the change
  --yes HASH            accept the consequences and do not ask, if the proposal has the hash that was shown when you read it; required without a terminal
  --json                print {ok, hash, signed, differences, consequences, warnings, checks, approvals, threshold, status, problem, result}

Exit 0: shown or approved. 3: the proposal does not verify or is closed, the nodes have another version, you declined, or the approved action failed.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const { json } = values
    const input = onlyFile(positionals, 'proposal’s link or file')
    const given = readGivenApproval(values)
    const hasKeyFile = values['key-file'] !== undefined
    if (given && hasKeyFile) throw new UsageError('Specify either --key-file, or --key with --signature.')
    if (values.text && (given || hasKeyFile || json)) throw new UsageError('--text cannot be combined with a key or --json.')
    if (isConfirmationLink(input)) return confirmKey(input, values, given)
    if (given || hasKeyFile) {
      if (input === '-' || input === values['key-file'])
        throw new UsageError('Specify a link, or a file to which the approval can be added.')
      if (!values.yes && (!process.stdin.isTTY || values['key-file'] === '-'))
        throw new UsageError('There is no terminal to ask in. Read the proposal without a key first, and then add --yes with its hash.')
    } else if (values.yes) throw new UsageError('--yes needs --key-file, or --key with --signature.')
    if (values.yes !== undefined && !/^[0-9a-f]{32}$/.test(values.yes))
      throw new UsageError('--yes takes the hash of 32 hex digits that is shown when you read the proposal without a key.')
    if (values.rpc !== undefined && !(isLink(values.rpc) && URL.canParse(values.rpc)))
      throw new UsageError('--rpc takes an http or https URL.')
    // The key is read first, so that the proposal’s parser cannot quote it if the two files were swapped.
    const signer = hasKeyFile ? await readKey(values) : undefined

    const source = await openProposal(input)
    const verified = await reviewProposal(source.content)
    const review = { ...verified, consequences: [...verified.consequences, ...(source.reported?.consequences ?? [])] }
    const { act, approvers } = review
    const hash = reviewHash(review)
    if (values.yes && values.yes !== hash)
      throw new Fault('proposal_invalid', `The proposal does not have the hash ${values.yes}, so it is not the one that you read.`, {
        remedy: 'Check the link and the hash. If both are right, do not approve it, and tell the owner and the other approvers.',
      })
    const text = approvalMessage(act)
    const { checks, lines: checkLines } = await checkBase(review, source, values)
    const consequences = review.consequences.filter(({ needsAcceptance }) => needsAcceptance).map(describeConsequence)
    if (values.text) {
      checkOpen(source.state, review)
      // Only the text goes to stdout, where another program reads it.
      if (process.stderr.isTTY) console.error([...consequences, ...checkLines, ''].join('\n'))
      console.log(text)
      return EXIT.ok
    }
    const quotes = await checkProposedQuotes(review, source, values.collateral)
    const unapproved = (source.reported?.unapprovedActions ?? []).map((one) => `Without approvals, ${formatTime(one.atMs)}: ${one.text}`)
    const notes = { ...quotes, warnings: [...quotes.warnings, ...unapproved] }
    const report = async (state: ProposalState | undefined, approvals: readonly Approval[], isAccepted = true) => {
      const effect = state?.status === 'applied' ? await checkEffect(review, source.askNodes) : undefined
      const ok = isAccepted && effect?.status !== 'mismatch' && !(values['require-nodes'] && effect?.status === 'not_checked')
      const { status = approvals.length < approvers.threshold ? 'pending' : 'approved', problem = null, result = null } = state ?? {}
      const facts = {
        hash,
        signed: source.content.signed,
        differences: review.differences,
        consequences: review.consequences,
        checks: { ...checks, effect },
        warnings: [...listWarnings(review), ...notes.warnings],
      }
      const keys = approvals.map(({ key }) => addressOf(key))
      if (json) console.log(JSON.stringify({ ok, ...facts, approvals: keys, threshold: approvers.threshold, status, problem, result }))
      console[json ? 'error' : 'log'](oneLine(describeState({ status, problem, result }, review, approvals.length, input)))
      if (effect) console[json ? 'error' : 'log'](oneLine(describeCheck('The change on the nodes', effect)))
      if (effect?.status === 'mismatch')
        console.error(
          'The change has NOT taken effect. Operators see why with “phat node status”, and can record it with “phat node tell”.',
        )
      return ok ? EXIT.ok : EXIT.refused
    }
    const changes =
      'values' in act ? changeLines(act.values, source.reported?.currentValues).map((line) => `Says the installation: ${line}`) : []
    const retried = source.reported?.retry ? ['Says the installation:', ...retryLines(source.reported.retry)] : []
    console[json ? 'error' : 'log']([...reviewLines(review, source.rehearsal, notes, checkLines), ...changes, ...retried, ''].join('\n'))
    const key = signer?.owner ?? given?.key
    if (!key) return report(source.state, review.approvals)

    if (!approvers.keys.includes(key))
      throw new Fault('approval_invalid', `${addressOf(key)} is not an approver of this deployment.`, {
        remedy: 'Use the key of one of the listed approvers. For an Ethereum key file, add --key-type ethereum.',
      })
    if (given && !(await isApproval(act, given)))
      throw new Fault('approval_invalid', `This is not a signature by ${addressOf(key)} of the proposal’s text.`, {
        remedy: 'Sign exactly what --text prints, without its final line break.',
      })
    // A job that repeats this command after the last approval has nothing left to do.
    if (source.state?.status === 'applied') return report(source.state, review.approvals)
    checkOpen(source.state, review)
    // A dishonest installation can turn a mismatch into a missing answer, so that is a risk to accept too.
    const isUnchecked = checks?.version.status === 'not_checked' && operatorsOf(review.running.act.terms) !== undefined
    const risks = [...consequences, ...(isUnchecked ? ['No quorum of nodes has confirmed the running version.'] : [])]
    const questions = [...risks.map((risk) => `${risk}\nDo you accept this?`), `Approve this as ${addressOf(key)}?`]
    if (!values.yes && !(await confirmEach(questions))) {
      console.error('Nothing was approved.')
      return EXIT.refused
    }
    const approval = approvalSchema.parse(given ?? { key, signature: signer?.signText(text) })
    const state = await source.add(approval, review)
    const isAccepted = ['pending', 'approved', 'applied'].includes(state.status) && !state.problem
    return report(state, [...review.approvals.filter((one) => one.key !== key), approval], isAccepted)
  },
}

/** Checks the version that an open proposal applies to. @throws {Fault} `version_mismatch`, `version_unchecked`. */
async function checkBase(review: Review, { state, askNodes }: ProposalSource, options: { rpc?: string; 'require-nodes': boolean }) {
  if (state && state.status !== 'pending' && state.status !== 'approved') return { checks: undefined, lines: [] }
  const [version, operators] = await Promise.all([checkRunningVersion(review, askNodes), checkOperatorsOnChain(review, options.rpc)])
  const subjects = { version: `Action ${review.running.act.nonce} on the nodes`, operators: 'Its operators on the chain' }
  requireMatch(subjects.version, version, options['require-nodes'])
  requireMatch(subjects.operators, operators, options.rpc !== undefined)
  const lines = [describeCheck(subjects.version, version), describeCheck(subjects.operators, operators)].map(oneLine)
  return { checks: { version, operators }, lines }
}

function readGivenApproval({ key, signature }: { key?: string; signature?: string }): Approval | undefined {
  if (key === undefined && signature === undefined) return undefined
  if (key === undefined || signature === undefined) throw new UsageError('--key and --signature need each other.')
  const { data } = approvalSchema.safeParse({ key: readAddress(key, '--key'), signature: signature.trim().toLowerCase() })
  if (!data) throw new UsageError('--signature takes 0x and 128 to 132 hex digits.')
  return data
}

/** Members do not check an upgrade’s expiry, so this machine’s clock decides whether a signature is still wanted. @throws {Fault} */
function checkOpen(state: ProposalState | undefined, { act }: Review): void {
  const remedy = 'If the change is still wanted, ask the owner to propose it again.'
  if (state && state.status !== 'pending' && state.status !== 'approved')
    throw new Fault('proposal_ended', oneLine(`The proposal takes no more approvals, because its status is ${state.status}.`), { remedy })
  if (act.expiryMs <= Date.now()) throw new Fault('act_expired', `The proposal expired at ${formatTime(act.expiryMs)}.`, { remedy })
}

async function confirmEach(questions: readonly string[]): Promise<boolean> {
  for (const question of questions) if (!(await confirm(`${question} Type yes to go on: `))) return false
  return true
}

function describeState({ status, problem, result }: ProposalState, { act, approvers }: Review, count: number, input: string): string {
  const reason = problem ? ` ${problem.message} ${problem.remedy}` : ''
  if (status === 'applied')
    return `The installation reports that it has applied the action${result?.runId ? `, and started the run ${result.runId}` : ''}.`
  if (status === 'pending')
    return `Nothing has changed yet. The proposal has ${count} of the ${approvers.threshold} approvals that it needs.`
  if (status !== 'approved') return `The action was not applied, and the proposal’s status is ${status}.${reason}`
  if (!isLink(input))
    return `The file has all its approvals. Each operator must now run “phat node tell ${quoteWord(input)}”, and the new owner then “phat recover”.`
  if (act.action === 'transfer') return `The transfer has all its approvals. The owner must now run “phat recover” again.${reason}`
  return `The proposal has all its approvals, but could not be applied.${reason} Approve it again to retry.`
}
