import { Search } from 'lucide-react'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '@/app/_ui/cx'
import { FilterChip } from './filter-chip'
import { workflowTexts } from './texts'

const texts = workflowTexts.filters

/** Which workflows are shown. */
export interface WorkflowFilter {
  words: string
  tag: string | undefined
}

/** The filters of the workflow list: tags and search text. */
export function WorkflowFilters({
  filter,
  change,
  tags,
  total,
}: {
  filter: WorkflowFilter
  change: (part: Partial<WorkflowFilter>) => void
  tags: readonly { tag: string; count: number }[]
  /** The number of matching workflows on all pages. */
  total: number
}) {
  return (
    <search aria-label={texts.label} className="flex items-center gap-2 md:items-start md:gap-4">
      <div className={cx('shrink-0 md:w-60', tags.length > 0 ? 'w-48' : 'w-full')}>
        <TextInput
          type="search"
          icon={<Search size={14} aria-hidden="true" />}
          aria-label={texts.search}
          placeholder={texts.search}
          value={filter.words}
          onChange={(event) => change({ words: event.target.value })}
        />
      </div>
      {tags.length > 0 && (
        <fieldset className="relative flex min-w-0 flex-1 items-center gap-2 max-md:-mr-4 max-md:overflow-x-auto max-md:py-0.5 max-md:pr-4 md:flex-wrap md:pt-0.75">
          <legend className="sr-only">{texts.tags}</legend>
          {tags.map(({ tag, count }) => {
            const on = filter.tag === tag
            return <FilterChip key={tag} label={tag} count={count} on={on} onPress={() => change({ tag: on ? undefined : tag })} />
          })}
        </fieldset>
      )}
      <p role="status" className="ml-auto flex h-control shrink-0 items-center text-ink-3 text-xs max-md:sr-only">
        {texts.shown(total)}
      </p>
    </search>
  )
}
