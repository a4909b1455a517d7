'use client'
import { HealthBadge } from '@/app/_features/health/health-badge'
import { chainNamesOf } from '@/app/_format/chain-names'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge } from '@/app/_ui/display/badge'
import { routes } from '../../_client/api'
import { useQuery } from '../../_client/use-query'
import { useRun } from '../commands/use-run'
import { deploy } from '../commands/workflow'
import { useEditor } from '../state/context'
import { useBundleId } from '../state/use-bundle-id'
import { liveTexts as texts } from './live-texts'

const REFRESH_MS = 30_000
const MAX_SHOWN = 2

/** Shows a workflow’s deployments: the running version, a link to its runs, and whether the canvas has undeployed changes. */
export function LiveBar({ workflowId }: { workflowId: string }) {
  const query = useQuery(routes.listDeployments, { query: { workflow: workflowId } }, { refreshMs: REFRESH_MS })
  // A changed brick is an error of the deployed workflow too, so it is no sign of an edit.
  const hasErrors = useEditor((state) =>
    state.compiled.result.diagnostics.some(({ severity, code }) => severity === 'error' && code !== 'brick_changed'),
  )
  const bundleId = useBundleId()
  const run = useRun()
  const deployments = query.state === 'ready' ? query.data.deployments.filter(({ status }) => status !== 'closed') : []
  const chainQuery = useQuery(routes.listChains, {}, { enabled: deployments.length > 0 })
  const chains = chainQuery.state === 'ready' ? [...chainQuery.data.chains, ...chainQuery.data.substrateChains] : []
  if (deployments.length === 0) return null
  return (
    <section
      aria-label={texts.label}
      className="flex min-h-8 shrink-0 flex-wrap items-center gap-x-6 border-line border-b bg-panel px-3 text-xs"
    >
      {deployments.slice(0, MAX_SHOWN).map(({ id, status, version, health, bundleId: deployedId, upgradedBundleId, ...targets }) => (
        <div key={id} className="flex flex-wrap items-center gap-x-3">
          <span className="font-medium">{status === 'running' ? texts.live(version) : texts.version(version)}</span>
          <span className="text-ink-2 empty:hidden">{chainQuery.state !== 'loading' && chainNamesOf(targets, chains)}</span>
          <HealthBadge health={health} />
          <TextLink href={`/deployments/${id}`} className="py-1">
            {texts.runs}
          </TextLink>
          {/* The bundle id ignores names, notes and layout. It is unknown while a large workflow is being hashed. */}
          {(hasErrors || (bundleId !== undefined && bundleId !== deployedId && bundleId !== upgradedBundleId)) && (
            <button type="button" title={texts.review} className="flex rounded-1 py-1" onClick={() => run(deploy)}>
              <Badge tone="warn" icon={null} className="hover:underline">
                {texts.undeployed}
              </Badge>
            </button>
          )}
        </div>
      ))}
      {deployments.length > MAX_SHOWN && <TextLink href="/deployments">{texts.more(deployments.length - MAX_SHOWN)}</TextLink>}
    </section>
  )
}
