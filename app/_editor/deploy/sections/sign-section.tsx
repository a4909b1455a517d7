import { ChevronsUpDown, KeyRound, PenLine, Wallet as WalletIcon } from 'lucide-react'
import {
  AccountDots,
  entriesOf,
  hasWallet,
  OtherWallets,
  THROWAWAY,
  useLocalMode,
  useWallet,
  WalletWait,
  walletTitle,
} from '@/app/_features/wallet'
import { walletTexts } from '@/app/_features/wallet/texts'
import { Button } from '@/app/_ui/controls/button'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Menu } from '@/app/_ui/overlays/menu'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { proposalTexts } from '../approvers/proposal-texts'
import { Proposed } from '../approvers/proposed'
import type { OfferedChain } from '../chain-terms'
import { SignedText } from '../signing/signed-text'
import { signTexts } from '../signing/texts'
import { deployTexts } from '../texts'
import type { Deploying } from '../use-deploy'
import { Done } from './done'

/** What will be signed. Renders nothing until the act is complete, and the sign button says what it still needs. */
export function SignSection({ deploying, chains }: { deploying: Deploying; chains: readonly OfferedChain[] }) {
  const { account, act, willStartRun, approversInForce, stage } = deploying
  if (!account || !act) return null
  const targets = 'terms' in act ? Object.values(act.terms.targets).flat() : []
  const ownNote = targets.some(({ contract }) => contract === 'safe') ? deployTexts.signNoteSafe : deployTexts.signNote
  const signNote = approversInForce ? proposalTexts.note(approversInForce) : ownNote
  const note = willStartRun ? `${signNote} ${deployTexts.signFirstRun}` : signNote
  return (
    <SheetSection title={stage.phase === 'done' ? signTexts.signedTitle : signTexts.title}>
      <SignedText act={act} chains={chains} note={note} />
    </SheetSection>
  )
}

interface DeployActionProps {
  deploying: Deploying
  upgrade: boolean
  /** Every target is on a local chain, so a throwaway key is enough. */
  isTrial: boolean
  /** The account’s deployments are still loading, so it is not known whether the signature is for an upgrade. */
  isPending: boolean
  /** Which consequence the owner has yet to accept. */
  unconfirmed: string | undefined
}

/** The signing account and the sign button, with any error above them. */
export function DeployAction({ deploying, upgrade, isTrial, isPending, unconfirmed }: DeployActionProps) {
  const { account, stage, missing, isQuoteLoading, settlements, approversInForce, sign, cancel } = deploying
  const wallet = useWallet()
  const local = useLocalMode()
  if (stage.phase === 'done') return <Done {...stage} upgrade={upgrade} settlements={settlements} />
  if (stage.phase === 'proposed') return <Proposed proposal={stage.proposal} />
  const words = approversInForce
    ? { action: proposalTexts.propose, sending: proposalTexts.proposing, failed: proposalTexts.failed }
    : { ...deployTexts, action: upgrade ? deployTexts.upgradeAction : deployTexts.action }
  const busy = stage.phase === 'signing' || stage.phase === 'sending'
  const problem = stage.phase === 'failed' ? stage.problem : undefined
  const suggestsThrowaway = local && isTrial && !hasWallet(wallet)
  const blocker = missing ?? unconfirmed
  const revokedAccount = account && wallet.isGone ? account : undefined
  return (
    <>
      {revokedAccount && (
        <ErrorState title={walletTexts.accountGone(revokedAccount.name)} what={deployTexts.accountGoneRemedy} code="wallet_account_gone" />
      )}
      {problem && !revokedAccount && <ErrorState title={words.failed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
      {!account && wallet.fault && <ErrorState title={wallet.fault.message} what={wallet.fault.remedy} code={wallet.fault.code} />}
      {account ? (
        <>
          <Menu
            label={deployTexts.account}
            align="start"
            entries={entriesOf(wallet, local)}
            trigger={
              <Button
                size="lg"
                className="h-auto! w-full gap-3 whitespace-normal! py-2"
                aria-label={`${deployTexts.account}: ${account.name} ${account.address}`}
                disabled={busy}
              >
                <AccountDots owner={account.owner} />
                <span className="min-w-0 flex-1 text-left">
                  <span className="block break-words">{account.name}</span>
                  <span className="block font-normal text-ink-3 text-xs">
                    <span className="figures">{shortenId(account.address, 8, 4)}</span> · {walletTitle(account.source)}
                  </span>
                </span>
                <ChevronsUpDown size={12} aria-hidden="true" className="shrink-0 text-ink-3" />
              </Button>
            }
          />
          {account.source === THROWAWAY &&
            (isTrial || upgrade ? (
              <p className="text-center text-2xs text-ink-3">{deployTexts.throwawayNote}</p>
            ) : (
              <ToneText tone="warn" className="text-xs">
                {signTexts.throwawayOwner}
              </ToneText>
            ))}
          {/* It stands above the button, which therefore never moves. Screen readers get it as the button’s description. */}
          {blocker && !revokedAccount && (
            <p aria-hidden="true" className="text-center text-ink-2 text-xs [overflow-wrap:anywhere]">
              {blocker}
            </p>
          )}
          <Button
            variant="primary"
            size="lg"
            className="w-full"
            icon={<PenLine size={16} aria-hidden="true" />}
            busy={busy}
            disabledReason={missing ?? ((isQuoteLoading || isPending) && !busy ? deployTexts.quoting : unconfirmed)}
            onClick={() => void sign()}
          >
            {stage.phase === 'signing' ? deployTexts.signing : stage.phase === 'sending' ? words.sending : words.action}
          </Button>
          {stage.phase === 'signing' && account.source !== THROWAWAY && <WalletWait onCancel={cancel} />}
        </>
      ) : (
        <>
          <Button
            variant={suggestsThrowaway ? 'secondary' : 'primary'}
            size="lg"
            className="w-full"
            icon={<WalletIcon size={16} aria-hidden="true" />}
            busy={wallet.state === 'connecting'}
            onClick={() => void wallet.connect()}
          >
            {deployTexts.connect}
          </Button>
          <OtherWallets />
          {wallet.state === 'connecting' && <WalletWait onCancel={wallet.cancelConnect} />}
          {local && (
            <>
              <Button
                variant={suggestsThrowaway ? 'primary' : 'secondary'}
                size="lg"
                className="w-full"
                icon={<KeyRound size={16} aria-hidden="true" />}
                onClick={() => void wallet.selectThrowawayKey()}
              >
                {deployTexts.throwaway}
              </Button>
              <p className="text-center text-2xs text-ink-3">{deployTexts.throwawayNote}</p>
            </>
          )}
        </>
      )}
    </>
  )
}
