'use client'
import { type ReactNode, useMemo } from 'react'
import { useAnswer } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { isInRounds } from '@/bricks/kit/pay-list/reads'
import type { Catalogue } from '@/engine/core'
import { type ListChoices, type ListInGraph, type ListProposal, proposeList } from '@/engine/workflow/source'
import { ConfirmedSentences } from '../confirmed-sentences'
import { Notice } from '../notice'
import { ResponsePane } from '../response/response-pane'
import { Choice, TextSetting } from '../settings/controls'
import { StepFooter } from '../step-footer'
import { sourceTexts } from '../texts'
import { ColumnsTable } from './columns-table'
import { PaymentsTable } from './payments-table'
import { payListTexts as texts } from './texts'

interface Props {
  text: string
  found: ListInGraph
  catalogue: Catalogue
  blockedReason: string | undefined
  /** Further fields, and what is wrong with them. */
  askAbout?: (proposal: ListProposal) => { fields: ReactNode; problem: string | undefined }
  onConfirm: (result: NonNullable<ListProposal['result']>, rows: ListProposal['rows']) => void
  onClose: () => void
}

/** A pay list, what each row pays, and the button that confirms that. */
export function ListStep({ text, found, catalogue, blockedReason, askAbout, onConfirm, onClose }: Props) {
  const [choices, setChoices] = useAnswer<ListChoices>('choices', {})
  const choose = (change: ListChoices) => setChoices({ ...choices, ...change })
  const proposal = useMemo(() => proposeList(text, found, catalogue, choices), [text, found, catalogue, choices])
  const { rows, questions, doubts, fault, confirmed, result } = proposal
  const [question] = questions
  const more = askAbout?.(proposal)
  return (
    <>
      <div className="flex min-h-0 flex-1 gap-4 max-lg:flex-none max-lg:flex-col">
        {rows.length > 0 ? (
          <PaymentsTable rows={rows} isDecided={!question} />
        ) : question && proposal.firstRows.length > 0 ? (
          <ColumnsTable proposal={proposal} choose={choose} />
        ) : (
          <ResponsePane title={sourceTexts.response.title} text={text} view={undefined} />
        )}
        <div className="flex shrink-0 flex-col gap-2 lg:w-88 lg:overflow-y-auto lg:px-1">
          {fault && (
            <Notice tone="bad" title={fault.message}>
              {fault.remedy}
            </Notice>
          )}
          {question && (
            <Notice
              tone="ask"
              title={question.text}
              actions={question.options.map(({ label, choices: answer }) => (
                <Button key={label} size="sm" className="max-w-full" onClick={() => choose(answer)}>
                  <span className="truncate">{label}</span>
                </Button>
              ))}
            />
          )}
          {result && (
            <Notice tone="info">
              <ConfirmedSentences setting={confirmed} isInRounds={isInRounds(proposal.rounds)} />
            </Notice>
          )}
          {doubts.map((doubt) => (
            <Notice key={doubt} tone="warn">
              {doubt}
            </Notice>
          ))}
          <RoundSettings proposal={proposal} choose={choose} />
          {more?.fields}
          <ListSettings proposal={proposal} found={found} choices={choices} choose={choose} />
        </div>
      </div>
      <StepFooter>
        <Button variant="ghost" className="max-sm:hidden" onClick={onClose}>
          {sourceTexts.cancel}
        </Button>
        <Button
          variant="primary"
          disabledReason={blockedReason ?? fault?.message ?? (question ? sourceTexts.blocked.question : more?.problem)}
          onClick={() => result && onConfirm(result, rows)}
        >
          {sourceTexts.confirm}
        </Button>
      </StepFooter>
    </>
  )
}

function ListSettings({
  proposal,
  found,
  choices,
  choose,
}: {
  proposal: ListProposal
  found: ListInGraph
  choices: ListChoices
  choose: (change: ListChoices) => void
}) {
  const { fields, columns, confirmed, format } = proposal
  return (
    <div className="grid grid-cols-2 gap-x-3 gap-y-2">
      {(['id', 'recipient', 'amount'] as const)
        .filter((role) => fields.length > 0 && found.list.columns[role] !== undefined)
        .map((role) => (
          <FieldChoice
            key={role}
            label={texts.columns[role]}
            value={columns[role]}
            fields={fields}
            empty={texts.item}
            onChange={(field) => choose({ [role]: field })}
          />
        ))}
      {confirmed && !found.config.caseSensitiveIds && (
        <Choice label={texts.idCase} value={confirmed.idCase} names={texts.cases} onChange={(idCase) => choose({ idCase })} />
      )}
      {confirmed && confirmed.amounts.length > 0 && (
        <>
          <div className="col-span-2">
            <TextSetting
              label={texts.currency}
              help={texts.currencyHint}
              placeholder={texts.none}
              maxLength={42}
              value={confirmed.currency.join(', ')}
              onChange={(typed) => choose({ currency: typed.split(',', 8).flatMap((each) => each.trim() || []) })}
            />
          </div>
          <FieldChoice
            label={texts.currencyField}
            value={confirmed.currencyField ?? ''}
            fields={['', ...fields]}
            empty={texts.none}
            onChange={(currencyField) => choose({ currencyField })}
          />
          <Choice
            label={texts.decimalMark}
            value={confirmed.decimalMark}
            names={texts.marks}
            onChange={(decimalMark) => choose({ decimalMark })}
          />
        </>
      )}
      {format === 'csv' && (
        <>
          <Choice
            label={texts.lineBreak}
            value={confirmed?.endsWithoutLineBreak ? 'no' : 'yes'}
            names={texts.endings}
            onChange={(ending) => choose({ lineBreak: ending === 'yes' })}
          />
          <TextSetting
            label={texts.headerRow}
            placeholder={texts.automatic}
            maxLength={3}
            value={String(choices.headerRow ?? found.reader?.node.config.headerRow ?? '')}
            onChange={(typed) =>
              choose({ headerRow: /^\d+$/.test(typed) ? Number(typed) : undefined, id: undefined, recipient: undefined, amount: undefined })
            }
          />
        </>
      )}
    </div>
  )
}

/** Offers rounds for a list that has them, or that has no id but its recipient. */
function RoundSettings({ proposal, choose }: { proposal: ListProposal; choose: (change: ListChoices) => void }) {
  const { rounds, columns, fields } = proposal
  const isRecipientId = columns.id !== undefined && columns.id === columns.recipient
  if (!rounds || !(isRecipientId || isInRounds(rounds))) return null
  return (
    <>
      <Choice label={texts.rounds} value={rounds.namedBy} names={texts.roundNamers} onChange={(namedBy) => choose({ rounds: namedBy })} />
      {rounds.namedBy === 'form' && <p className="text-ink-2 text-xs">{texts.formHelp}</p>}
      {rounds.field !== undefined && (
        <FieldChoice
          label={texts.roundField}
          value={rounds.field}
          fields={fields.filter((field) => !Object.values(columns).includes(field))}
          empty={texts.none}
          onChange={(roundField) => choose({ roundField })}
        />
      )}
    </>
  )
}

/** A dropdown of fields. Its keys have a prefix, because an option’s value cannot be empty. */
function FieldChoice({
  label,
  value,
  fields,
  empty,
  onChange,
}: {
  label: string
  value: string | undefined
  fields: readonly string[]
  empty: string
  onChange: (field: string) => void
}) {
  const names = Object.fromEntries(fields.map((field) => [`.${field}`, field || empty]))
  return (
    <Choice<string>
      label={label}
      value={value === undefined ? undefined : `.${value}`}
      names={names}
      onChange={(key) => onChange(key.slice(1))}
    />
  )
}
