'use client'
import { Plus } from 'lucide-react'
import { useEffect, useState } from 'react'
import { RequireRole } from '@/app/_client/require-role'
import { Button } from '@/app/_ui/controls/button'
import { Select } from '@/app/_ui/controls/select'
import { Badge, SimulatedBadge } from '@/app/_ui/display/badge'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { AddChainDialog } from './lazy-dialogs'
import { settingTexts } from './setting-texts'
import { chainTexts as texts } from './texts'

/** What the header needs to know about a chain of either family. `problem` is a short label, such as “Stalled”. */
export interface ChainChoice {
  id: string
  name: string
  local: boolean
  problem: string | undefined
}

/** The page’s title, with the chosen chain’s state and the controls that choose or add a chain. */
export function ChainHeader({
  chain,
  chains,
  onChoose,
}: {
  chain: ChainChoice
  chains: readonly ChainChoice[]
  onChoose: (id: string) => void
}) {
  const [isAdding, setAdding] = useState(false)
  useEffect(() => {
    if (!new URLSearchParams(location.search).has('add')) return
    setAdding(true)
    history.replaceState(null, '', location.pathname)
  }, [])
  return (
    <>
      <PageHeader
        title={chains.length === 1 ? chain.name : texts.title}
        badge={
          <>
            <Badge tone={chain.problem ? 'bad' : 'ok'}>{chain.problem ?? texts.up}</Badge>
            {chain.local && <SimulatedBadge title={texts.localTitle}>{texts.local}</SimulatedBadge>}
          </>
        }
        actions={
          <>
            {chains.length > 1 && (
              <div className="w-52">
                <Select
                  label={texts.choose}
                  value={chain.id}
                  onValueChange={onChoose}
                  options={chains.map((one) => ({ value: one.id, label: one.name, note: one.problem ?? one.id }))}
                />
              </div>
            )}
            <RequireRole least="admin">
              <Button icon={<Plus size={14} aria-hidden="true" />} onClick={() => setAdding(true)}>
                {settingTexts.add.open}
              </Button>
            </RequireRole>
          </>
        }
      />
      {isAdding && <AddChainDialog onAdded={onChoose} onClose={() => setAdding(false)} />}
    </>
  )
}
