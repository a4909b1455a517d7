'use client'
import { useMemo, useState } from 'react'
import { routes } from '@/app/_client/api'
import { ProblemState } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { useWithoutAllowedHosts } from '@/app/_client/use-without-allowed-hosts'
import { NamedGraph } from '@/app/_graph/deployed/named-graph'
import type { TemplateSummary } from '@/app/_schemas'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { ToneText } from '@/app/_ui/display/tone-text'
import { Card } from '@/app/_ui/layout/card'
import type { Diagnostic } from '@/engine/core'
import { ParameterFields } from '../parameters/fields/parameter-fields'
import { isAboutParameter, withoutKey } from '../parameters/fields/parameter-problems'
import { checkTargetChains } from './check-target-chains'
import { fillTemplate, graphOfTemplate, type TemplateSource } from './fill-template'
import { FormActions } from './form-actions'
import { FormDryRun } from './form-dry-run'
import { MAX_NAME } from './form-link'
import { LinkChanges, LinkRejections } from './link-notices'
import { costToShow } from './template-cost'
import { formTexts as texts } from './texts'
import { type InitialCheck, useFormCheck } from './use-form-check'
import { useFormInput } from './use-form-input'
import { useFormRun } from './use-form-run'

/** A template’s graph, and below it its fields beside the dry run of their current values. */
export function TemplateForm({ source, initial }: { source: TemplateSummary & TemplateSource; initial: InitialCheck | undefined }) {
  const { slug, isPublished } = source
  const template = useMemo(() => graphOfTemplate(source), [source])
  const parameters = useMemo(() => template.meta.parameters ?? [], [template])
  const input = useFormInput(parameters)
  const { values, link } = input
  const filled = useMemo(() => fillTemplate(template, values), [template, values])
  const graph = filled.ok ? filled.graph : undefined
  const { check, fields, description, problem, retry } = useFormCheck({ template, isPublished, graph, initial })
  const runnable = graph && check?.runnable && { ...check.runnable, graph, titles: check.titles }
  const compilerDiagnostics = useWithoutAllowedHosts(graph, check?.diagnostics)
  const chains = useQuery(routes.listChains, {})
  const diagnostics: Diagnostic[] = filled.ok
    ? [
        ...(filled.warnings ?? []),
        ...compilerDiagnostics,
        ...(chains.state === 'ready' ? checkTargetChains(filled.graph, [...chains.data.chains, ...chains.data.substrateChains]) : []),
      ]
    : filled.diagnostics
  const errors = diagnostics.filter(({ severity }) => severity === 'error')
  const mayEdit = useHasRole('editor')
  const run = useFormRun(runnable, { hasLinkValues: Object.keys(link.values).length > 0, mayRun: mayEdit })
  const [isDismissed, setDismissed] = useState(false)
  const hasRejections = link.rejected.length > 0 && !isDismissed
  const name = input.name ?? (graph ?? template).name
  const isNameless = name.trim() === ''
  const cost = costToShow(source, graph ?? template)

  function whyBlocked(): string | undefined {
    if (!mayEdit) return texts.blocked.viewer
    if (errors.length > 0) return texts.blocked.errors
    if (!runnable) return texts.blocked.loading
    if (isNameless) return texts.noName
    if (hasRejections) return texts.blocked.rejected
    // The deploy sheet’s stress test would contact the hosts.
    return run.unapproved.length > 0 ? texts.blocked.consent : undefined
  }

  return (
    <div className="flex flex-col gap-x-6 gap-y-4 max-md:**:scroll-mb-20 md:grid md:grid-cols-2 md:items-start">
      <Card flush title={texts.graph.title} hint={texts.graph.hint} className="min-w-0 md:col-span-2">
        {description ? (
          <NamedGraph graph={graph ?? template} description={description} label={texts.graph.bricks} />
        ) : (
          <Skeleton className="m-4 h-32" />
        )}
      </Card>
      <section aria-label={texts.settings} className="flex min-w-0 flex-col gap-3 md:rounded-3 md:border md:border-line md:bg-panel md:p-4">
        {hasRejections && <LinkRejections rejected={link.rejected} onDismiss={() => setDismissed(true)} />}
        <LinkChanges parameters={parameters} linked={link.values} values={values} onReset={input.resetLinkValues} />
        <Field label={texts.name} error={isNameless ? texts.noName : undefined}>
          <TextInput maxLength={MAX_NAME} value={name} onChange={(event) => input.setName(event.target.value)} />
        </Field>
        {parameters.length === 0 ? (
          <p className="text-ink-2 text-xs">{texts.noParameters}</p>
        ) : (
          <ParameterFields parameters={parameters} fields={fields} values={values} diagnostics={diagnostics} onChange={input.setValue} />
        )}
        {input.query !== '' && diagnostics.some(({ code }) => code === 'plain_key') && (
          <ToneText tone="warn" className="text-xs">
            {texts.keyInLink}
          </ToneText>
        )}
      </section>
      {/* On phones, the column has no box, so that its actions can stick to the bottom of the screen beside all fields. */}
      <div className="flex min-w-0 flex-col gap-4 max-md:contents md:sticky md:top-16">
        {/* The minimum height keeps the buttons in place while a run restarts. */}
        <section
          aria-label={texts.dry.title}
          className="wrap-anywhere flex min-h-70 flex-col gap-3 rounded-3 border border-line bg-panel p-4 text-xs"
        >
          <h2 className="font-strong text-sm">{texts.dry.title}</h2>
          {runnable ? (
            <FormDryRun runnable={runnable} run={run} />
          ) : errors.length > 0 ? (
            <p className="text-ink-2">{texts.dry.waits}</p>
          ) : problem ? (
            <ProblemState title={texts.dry.loadFailed} problem={problem} onRetry={retry} />
          ) : (
            <Skeleton className="h-8 w-3/4" />
          )}
          {diagnostics.length > 0 && (
            <ul aria-label={errors.length > 0 ? texts.dry.problems : texts.dry.warnings} className="flex flex-col gap-2">
              {(errors.length > 0 ? errors : diagnostics).map((diagnostic) => {
                const { severity, node, inside, path, port, message } = diagnostic
                const labels = parameters.filter((one) => node !== undefined && isAboutParameter(diagnostic, one)).map(({ label }) => label)
                const title = labels.join(', ') || check?.titles[inside?.node ?? node ?? '']
                return (
                  <li key={`${node} ${inside?.node} ${path} ${port} ${message}`}>
                    <ToneText tone={severity === 'error' ? 'bad' : 'warn'}>
                      {title ? `${title}: ${labels.length > 0 ? withoutKey(message) : message}` : message}
                    </ToneText>
                  </li>
                )
              })}
            </ul>
          )}
        </section>
        {cost !== undefined && (
          <p className="text-ink-2 text-xs">
            <TextLink href="/docs/template-reference#gas-cost-of-a-template" target="_blank" className="underline">
              {texts.cost.label}
            </TextLink>
            , {texts.cost.basis}: <strong className="font-strong text-ink">{cost}</strong>
          </p>
        )}
        <FormActions
          slug={slug}
          graph={graph && { ...graph, name: name.trim() || graph.name }}
          query={input.query}
          blocked={whyBlocked()}
          lastDryRun={run.lastDryRun}
        />
      </div>
    </div>
  )
}
