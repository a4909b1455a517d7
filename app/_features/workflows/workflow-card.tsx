'use client'
import { Copy, Download, Ellipsis, Rocket, Tag, Trash2, TriangleAlert, Users } from 'lucide-react'
import { useRouter } from 'next/navigation'
import { useState } from 'react'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { useHasRole, useIsTeamSession } from '@/app/_client/use-session'
import { HealthBadge } from '@/app/_features/health/health-badge'
import { LazyAccessWindow } from '@/app/_features/team/access-button'
import { GraphPreview } from '@/app/_graph/previews/graph-preview'
import type { Outline, WorkflowSummary } from '@/app/_schemas'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Badge } from '@/app/_ui/display/badge'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { Menu, type MenuEntry } from '@/app/_ui/overlays/menu'
import { CardFrame } from './card-frame'
import { workflowTexts } from './texts'
import { useInView } from './use-in-view'

const texts = workflowTexts.card
const HEALTH_REFRESH_MS = 15_000

// Loaded lazily, because only deployed workflows show charts and values.
const Running = lazyComponent(() => import('./running').then(({ Running }) => Running), { rare: true })

/** The actions on a workflow in the list. */
export interface WorkflowActions {
  edit: (workflow: WorkflowSummary) => void
  duplicate: (workflow: WorkflowSummary) => void
  exportFile: (workflow: WorkflowSummary) => void
  remove: (workflow: WorkflowSummary) => void
}

/** A workflow’s card: its graph, its deployment status, and its problems. */
export function WorkflowCard({ workflow, workflowActions }: { workflow: WorkflowSummary; workflowActions: WorkflowActions }) {
  const [ref, seen] = useInView<HTMLLIElement>()
  const detail = useQuery(routes.outlineWorkflow, { params: { id: workflow.id } }, { enabled: seen })
  const outline = detail.state === 'ready' ? detail.data : undefined
  const [newest] = workflow.deployments
  return (
    <CardFrame
      ref={ref}
      preview={<Preview name={workflow.name} outline={outline} failed={detail.state === 'failed'} />}
      title={
        <HoverPrefetchLink href={`/w/${workflow.id}`} data-cover="" className="after:absolute after:inset-0">
          {workflow.name}
        </HoverPrefetchLink>
      }
      corner={<WorkflowMenu workflow={workflow} workflowActions={workflowActions} />}
      text={workflow.summary}
      tags={workflow.tags.slice(0, 3)}
      live={seen && newest && <Running name={workflow.name} deployment={newest.id} />}
      foot={
        <>
          <Deployed workflow={workflow} isInView={seen} />
          {outline && outline.bricks.length > 0 && <Problems count={outline.problems} />}
          <span className="ml-auto">
            {texts.edited} <TimeAgo atMs={workflow.updatedMs} />
          </span>
        </>
      }
    />
  )
}

function Preview({ name, outline, failed }: { name: string; outline: Outline | undefined; failed: boolean }) {
  if (failed) return <span className="text-ink-3 text-xs">{texts.noPreview}</span>
  if (!outline) return <Skeleton className="h-16 w-40" />
  if (outline.bricks.length === 0) return <span className="text-ink-3 text-xs">{texts.empty}</span>
  return <GraphPreview outline={outline} label={texts.preview(name)} />
}

/** The state of the workflow’s deployments. It is green only once the least healthy of them is known to be healthy. */
function Deployed({ workflow: { id, deployments }, isInView }: { workflow: WorkflowSummary; isInView: boolean }) {
  const [newest] = deployments
  const worst = useQuery(
    routes.listDeployments,
    { query: { workflow: id, status: 'running', sort: 'health', limit: 1 } },
    { enabled: isInView && deployments.some(({ status }) => status === 'running'), refreshMs: HEALTH_REFRESH_MS },
  )
  const health = worst.state === 'ready' && !worst.stale ? worst.data.deployments[0]?.health : undefined
  if (!newest) return <span>{texts.draft}</span>
  const hasTrouble = health && (health.problem !== null || health.lostSources !== undefined || health.lastOutcome === 'failed')
  if (hasTrouble && deployments.some(({ status }) => status === 'running')) return <HealthBadge health={health} />
  if (newest.status === 'paused') return <Badge tone="idle">{texts.paused}</Badge>
  if (newest.ahead)
    return (
      <Badge tone="warn" title={texts.running(newest.version)}>
        {texts.ahead}
      </Badge>
    )
  const hasSucceeded = health?.lastOutcome === 'succeeded' && !health.isUpgradeUntested
  return <Badge tone={hasSucceeded ? 'ok' : 'neutral'}>{texts.running(newest.version)}</Badge>
}

function Problems({ count }: { count: number }) {
  if (count === 0) return null
  return (
    <span className="flex items-center gap-1 text-warn">
      <TriangleAlert size={12} aria-hidden="true" />
      {texts.problems(count)}
    </span>
  )
}

const when = (isOffered: boolean, ...entries: MenuEntry[]) => (isOffered ? entries : [])

function WorkflowMenu({ workflow, workflowActions }: { workflow: WorkflowSummary; workflowActions: WorkflowActions }) {
  const router = useRouter()
  const [showsAccess, setShowsAccess] = useState(false)
  const isTeam = useIsTeamSession()
  const canCreate = useHasRole('editor')
  const mayEdit = workflow.role !== 'viewer'
  const [newest] = workflow.deployments
  return (
    <span className="relative z-10 -mt-1 -mr-2">
      <Menu
        label={texts.more(workflow.name)}
        trigger={<IconButton size="sm" label={texts.more(workflow.name)} icon={<Ellipsis size={16} aria-hidden="true" />} />}
        entries={[
          ...(newest
            ? [
                {
                  id: 'deployment',
                  label: texts.deployments,
                  icon: <Rocket size={14} />,
                  onSelect: () => router.push(`/deployments/${newest.id}`),
                },
              ]
            : []),
          ...when(mayEdit, { id: 'edit', label: texts.edit, icon: <Tag size={14} />, onSelect: () => workflowActions.edit(workflow) }),
          ...when(mayEdit && isTeam, {
            id: 'access',
            label: texts.access,
            icon: <Users size={14} />,
            onSelect: () => setShowsAccess(true),
          }),
          ...when(canCreate, {
            id: 'duplicate',
            label: texts.duplicate,
            icon: <Copy size={14} />,
            onSelect: () => workflowActions.duplicate(workflow),
          }),
          { id: 'export', label: texts.export, icon: <Download size={14} />, onSelect: () => workflowActions.exportFile(workflow) },
          ...when(
            mayEdit,
            { kind: 'separator', id: 'line' },
            {
              id: 'delete',
              label: texts.delete,
              icon: <Trash2 size={14} />,
              danger: true,
              onSelect: () => workflowActions.remove(workflow),
            },
          ),
        ]}
      />
      {showsAccess && (
        <LazyAccessWindow
          subject={`workflow:${workflow.id}`}
          workflow={workflow.id}
          name={workflow.name}
          onClose={() => setShowsAccess(false)}
        />
      )}
    </span>
  )
}
