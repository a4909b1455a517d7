'use client'
import { Search } from 'lucide-react'
import { useEffect, useState } from 'react'
import { DispatcherBanner } from '@/app/_features/runs/dispatcher-banner'
import type { UsageScope } from '@/app/_schemas'
import { Segmented } from '@/app/_ui/controls/segmented'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { ReasonsCard } from './reasons-card'
import { adminTexts as texts } from './texts'
import { UsageCard } from './usage-card'

const SafeguardCards = lazyComponent(() => import('./safeguards/safeguard-cards').then(({ SafeguardCards }) => SafeguardCards), {
  rare: true,
})

const DEBOUNCE_MS = 250

/** The Admin page. One search and one period apply to the usage and the reasons. */
export function AdminPage() {
  const [searchInput, setSearchInput] = useState('')
  const [search, setSearch] = useState('')
  const [days, setDays] = useState('7')
  const [status, setStatus] = useState<(typeof texts.states)[number]['value']>('all')
  useEffect(() => {
    const timer = setTimeout(() => setSearch(searchInput.trim()), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [searchInput])
  function searchNow(searchText: string) {
    setSearchInput(searchText)
    setSearch(searchText)
  }
  const scope: UsageScope = { days: Number(days), search, status: status === 'all' ? undefined : status }
  return (
    <PageBody>
      <PageHeader title={texts.title} />
      <DispatcherBanner />
      <SafeguardCards />
      <div className="flex flex-wrap items-center gap-2">
        <TextInput
          type="search"
          className="sm:max-w-110"
          icon={<Search size={14} aria-hidden="true" />}
          aria-label={texts.search}
          placeholder={texts.search}
          maxLength={200}
          value={searchInput}
          onChange={(event) => setSearchInput(event.target.value)}
        />
        <div className="min-w-0 max-sm:flex-1 sm:w-52">
          <Select label={texts.state} value={status} onValueChange={setStatus} options={texts.states} />
        </div>
        <Segmented
          className="whitespace-nowrap sm:ml-auto"
          label={texts.period}
          value={days}
          onValueChange={setDays}
          options={texts.periods}
        />
      </div>
      <UsageCard scope={scope} onSearch={searchNow} />
      <ReasonsCard scope={scope} />
    </PageBody>
  )
}
