'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { addressOf, type OwnerKey } from '@/engine/core'
import { InvitationRow } from './invitation-row'
import { covers, isLoopback, joinCommand, type NodeNeeds, planInvitations } from './plan-invitations'
import { invitationTexts as texts } from './texts'
import { useInvitations } from './use-invitations'

interface Props extends NodeNeeds {
  owner: OwnerKey
  /** How many invitations the first click creates. */
  wanted: number
}

/** Lets an admin invite operators for an owner, and shows who has joined. Other users are told whom to ask. */
export function InviteOperators({ secrets, ...props }: Props) {
  const isAdmin = useHasRole('admin')
  // A secret without hosts only verifies incoming messages, which nodes do not receive.
  const sent = secrets.filter(({ hosts }) => hosts.length > 0)
  return (
    <section aria-label={texts.title} className="flex min-w-0 flex-col gap-2 text-xs">
      {isAdmin ? <Invitations {...props} secrets={sent} /> : <AskAdmin {...props} secrets={sent} />}
    </section>
  )
}

function Invitations({ owner, wanted, ...needs }: Props) {
  const { query, tokens, change, busy } = useInvitations(owner, needs)
  const chainList = useQuery(routes.listChains, {})
  const chains = chainList.state === 'ready' ? [...chainList.data.chains, ...chainList.data.substrateChains] : []
  return (
    <QueryView query={query} failed={texts.loadFailed} loading={<SkeletonRows rows={1} />}>
      {({ invitations }) => {
        const url = location.origin + withBasePath('')
        const { shown, batch } = planInvitations(invitations, needs, wanted)
        const rows = shown.map((invitation) => {
          const token = tokens[invitation.id]
          const isCurrent = covers(invitation, needs)
          const isUsable = token !== undefined && isCurrent && invitation.state === 'open'
          return { invitation, isCurrent, command: isUsable ? joinCommand(url, token, invitation.chains, chains) : undefined }
        })
        const commands = rows.flatMap(({ command }) => command ?? [])
        const hasHiddenCommand = rows.some(({ invitation, isCurrent, command }) => invitation.state === 'open' && isCurrent && !command)
        return (
          <>
            <p className="text-ink-2">{commands.length > 0 ? texts.once : texts.lead}</p>
            <div className="flex flex-wrap items-center gap-2">
              <Button variant={batch > 0 ? 'primary' : 'secondary'} busy={busy} onClick={() => change({ count: batch || 1 })}>
                {batch > 0 ? texts.invite(batch) : texts.another}
              </Button>
              {commands.length > 1 && (
                <CopyButton variant="secondary" size="md" label={texts.copyAll} text={commands.join('\n\n')}>
                  {texts.copyAll}
                </CopyButton>
              )}
              <span role="status" className="text-ink-2">
                {shown.length > 0 && texts.count(shown.filter(({ operator }) => operator).length, shown.length)}
              </span>
            </div>
            {rows.length > 0 && (
              <ol className="rounded-3 border border-line-strong">
                {rows.map((row, index) => (
                  <InvitationRow
                    key={row.invitation.id}
                    {...row}
                    number={index + 1}
                    busy={busy}
                    onReplace={() => change({ withdraw: row.invitation.id, count: 1 })}
                    onWithdraw={() => change({ withdraw: row.invitation.id, count: 0 })}
                  />
                ))}
              </ol>
            )}
            {hasHiddenCommand && <p className="text-ink-3">{texts.unknownCommand}</p>}
            {commands.length > 0 && isLoopback(url) && (
              <p className="text-ink-3">
                {texts.loopback}{' '}
                <TextLink href="/docs/team" target="_blank" className="underline">
                  {texts.remoteAccess}
                </TextLink>
              </p>
            )}
            {shown.some(({ state }) => state === 'open') && <OwnerAddress owner={owner} />}
          </>
        )
      }}
    </QueryView>
  )
}

const OwnerAddress = ({ owner }: Pick<Props, 'owner'>) => (
  <>
    <p className="text-ink-2">{texts.sendAddress}</p>
    <CodeBlock wrap title={texts.ownerAddress} label={texts.ownerAddress} text={addressOf(owner)} />
  </>
)

function AskAdmin({ owner, chains, secrets }: Props) {
  const query = useQuery(routes.listMembers, {})
  const admins = query.state === 'ready' ? query.data.members.flatMap(({ name, role }) => (role === 'admin' ? name : [])) : []
  const needs = [...chains, ...secrets.map(({ name, hosts }) => texts.secret(name, hosts))]
  return (
    <>
      <p className="text-ink-2">
        {texts.askAdmin(admins)} {needs.length > 0 && texts.askFor(needs)}
      </p>
      <CodeBlock wrap title={texts.ownerAddress} label={texts.ownerAddress} text={addressOf(owner)} />
    </>
  )
}
