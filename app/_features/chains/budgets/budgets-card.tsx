'use client'
import { Gauge, Pencil, Plus, Trash2 } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes, toProblem } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { RequireRole } from '@/app/_client/require-role'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import { centsOf, formatCents, formatWei, sumWei } from '@/app/_format/gas'
import type { Budget, Budgets } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { MonoId } from '@/app/_ui/display/mono'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { type Column, Table } from '@/app/_ui/display/table'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { toast } from '@/app/_ui/overlays/toast'
import { truncateDecimals } from '@/app/_ui/wei'
import { type BudgetChain, type BudgetForm, formatCoinAmount, scopeOfBudget } from './read-budget'
import { budgetTexts as texts } from './texts'

const BudgetDialog = lazyComponent(() => import('./budget-dialog').then(({ BudgetDialog }) => BudgetDialog), { buffersKeys: true })

const REFRESH_MS = 15_000
const EMPTY: BudgetForm = { whose: 'all', of: '', amount: '' }

/** A chain’s gas budgets, and today’s spending. */
export function BudgetsCard({ chain }: { chain: BudgetChain }) {
  const query = useQuery(routes.getBudgets, { params: { chain: chain.id } }, { refreshMs: REFRESH_MS })
  const [initialForm, setInitialForm] = useState<BudgetForm>()
  return (
    <Card
      flush
      title={texts.title}
      hint={texts.hint}
      end={
        <RequireRole least="admin">
          <Button size="sm" icon={<Plus size={14} aria-hidden="true" />} onClick={() => setInitialForm(EMPTY)}>
            {texts.add}
          </Button>
        </RequireRole>
      }
    >
      <QueryView query={query} className="m-4" failed={texts.failed} loading={<SkeletonRows rows={2} />}>
        {(budgets) => <BudgetTables chain={chain} budgets={budgets} onEdit={setInitialForm} />}
      </QueryView>
      {initialForm && <BudgetDialog chain={chain} initialForm={initialForm} onClose={() => setInitialForm(undefined)} />}
    </Card>
  )
}

/** The card’s tables, once their data has loaded. */
export function BudgetTables({
  chain,
  budgets: { budgets, spentWei, spenders, proposedWeiPerDay },
  onEdit,
}: {
  chain: BudgetChain
  budgets: Budgets
  onEdit: (form: BudgetForm) => void
}) {
  const formatAmount = (wei: string) =>
    `${chain.decimals === undefined ? formatWei(wei) : truncateDecimals(formatCoinAmount(wei, chain.decimals), 4)} ${chain.symbol}`
  const usdSuffix = chain.coinUsd === null || spentWei === '0' ? '' : `, ${formatCents(centsOf(spentWei, chain.coinUsd))}`
  const unlistedWei = BigInt(spentWei) - BigInt(sumWei(spenders.map(({ wei }) => wei)))

  async function remove({ kind, of }: Budget) {
    try {
      await callApi(routes.deleteBudget, { params: { chain: chain.id }, query: { kind, ...(of === null ? {} : { of }) } })
      toast.ok(texts.removed)
    } catch (error) {
      toast.bad(texts.removeFailed, { text: toProblem(error).detail })
    }
    void refreshQueries(`chains/${chain.id}/budgets`)
  }

  const columns: Column<Budget>[] = [
    { id: 'whose', head: texts.whose, className: 'w-full', cell: (budget) => <BudgetScope budget={budget} /> },
    {
      id: 'amount',
      head: texts.amount,
      numeric: true,
      className: 'whitespace-nowrap',
      cell: ({ weiPerDay }) => (weiPerDay === '0' ? texts.nothing : `${formatCoinAmount(weiPerDay, chain.decimals)} ${chain.symbol}`),
    },
    {
      id: 'acts',
      head: <span className="sr-only">{texts.acts}</span>,
      className: 'text-right whitespace-nowrap',
      cell: (budget) => (
        <>
          <RequireRole least="admin">
            <IconButton
              label={texts.change(nameOf(budget))}
              icon={<Pencil size={14} aria-hidden="true" />}
              onClick={() =>
                onEdit({ whose: scopeOfBudget(budget), of: budget.of ?? '', amount: formatCoinAmount(budget.weiPerDay, chain.decimals) })
              }
            />
          </RequireRole>
          <RequireRole least="admin">
            <IconButton
              label={texts.remove(nameOf(budget))}
              icon={<Trash2 size={14} aria-hidden="true" />}
              onClick={() => void remove(budget)}
            />
          </RequireRole>
        </>
      ),
    },
  ]
  const spent: Column<Budgets['spenders'][number]>[] = [
    {
      id: 'deployment',
      head: texts.deployment,
      className: 'w-full',
      cell: ({ deployment, name }) => <TextLink href={`/deployments/${deployment}`}>{name}</TextLink>,
    },
    {
      id: 'owner',
      head: texts.ofOwner,
      wideOnly: true,
      className: 'whitespace-nowrap',
      cell: ({ owner }) => <MonoId id={owner} head={6} tail={4} />,
    },
    { id: 'wei', head: texts.gas, numeric: true, className: 'whitespace-nowrap', cell: ({ wei }) => formatAmount(wei) },
    {
      id: 'acts',
      head: <span className="sr-only">{texts.acts}</span>,
      className: 'text-right',
      cell: ({ deployment, name }) => (
        <RequireRole least="admin">
          <IconButton
            label={texts.limit(name)}
            icon={<Gauge size={14} aria-hidden="true" />}
            onClick={() => onEdit({ whose: 'oneDeployment', of: deployment, amount: '' })}
          />
        </RequireRole>
      ),
    },
  ]
  return (
    <>
      {budgets.length === 0 ? (
        <p className="border-line border-t px-4 py-4 text-ink-2 text-xs">
          {texts.none}
          {proposedWeiPerDay && texts.proposed(`${formatCoinAmount(proposedWeiPerDay, chain.decimals)} ${chain.symbol}`)}
        </p>
      ) : (
        <Table caption={texts.title} columns={columns} rows={budgets} rowKey={({ kind, of }) => `${kind}/${of}`} />
      )}
      <h3 className="flex justify-between gap-4 border-line border-t px-4 py-3 font-medium text-xs">
        {texts.spent}
        <span className="figures font-normal">{spentWei === '0' ? texts.spentNothing : `${formatAmount(spentWei)}${usdSuffix}`}</span>
      </h3>
      {spenders.length > 0 && <Table caption={texts.spent} columns={spent} rows={spenders} rowKey={({ deployment }) => deployment} />}
      {spenders.length > 0 && unlistedWei > 0n && (
        <p className="border-line border-t px-4 py-3 text-ink-3 text-xs">{texts.unlisted(formatAmount(unlistedWei.toString()))}</p>
      )}
    </>
  )
}

const nameOf = (budget: Budget): string => budget.name ?? budget.of ?? texts.kinds[scopeOfBudget(budget)]

function BudgetScope({ budget }: { budget: Budget }) {
  const { kind, of, name } = budget
  if (of === null) return texts.kinds[scopeOfBudget(budget)]
  if (kind === 'deployment') return <TextLink href={`/deployments/${of}`}>{name ?? of}</TextLink>
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2 whitespace-nowrap">
      {texts.kinds.oneOwner} <MonoId id={of} head={6} tail={4} />
    </span>
  )
}
