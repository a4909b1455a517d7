import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
  completionStatus,
  startCompletion,
} from '@codemirror/autocomplete'
import { indentWithTab, standardKeymap, temporarilySetTabFocusMode } from '@codemirror/commands'
import { javascriptLanguage, typescriptLanguage } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput, indentUnit, LanguageSupport } from '@codemirror/language'
import { forceLinting, linter } from '@codemirror/lint'
import { Annotation, EditorState, type Extension, StateEffect } from '@codemirror/state'
import { drawSelection, EditorView, keymap, placeholder, tooltips } from '@codemirror/view'
import type { TextIssue } from './issue-place'
import type { EditorLanguage } from './language'
import { streamOf } from './streams'
import type { Suggestions } from './suggestion'
import { syntaxIssues } from './syntax-issues'
import { theme } from './theme'

/** What an editor is made with. Functions are asked anew each time. */
export interface EditorSetup {
  parent: HTMLElement
  text: string
  language: EditorLanguage
  label: string
  describedBy: string | undefined
  placeholder: string | undefined
  minHeightPx: number
  suggest: (before: string) => Suggestions | undefined
  issues: () => readonly TextIssue[]
  onChange: (text: string) => void
  onFocus: () => void
}

/** A mounted editor. */
export interface MountedEditor {
  /** Shows a text that was changed elsewhere; the caret stays where it can. */
  setText: (text: string) => void
  /** Writes at the caret, or instead of everything. */
  write: (text: string, whole: boolean) => void
  /** Looks again at what is wrong. */
  check: () => void
  setInvalid: (invalid: boolean) => void
  focus: () => void
  destroy: () => void
}

/** A change that came from the graph, such as an undo: it is not reported back. */
const fromOutside = Annotation.define<boolean>()

/** The same text may be right now, or wrong: another setting has changed. */
const lookAgain = StateEffect.define<null>()

/** Puts a code editor into the page. It has no history of its own: the graph’s undo takes typing back, as in every other field. */
export function mountEditor(setup: EditorSetup): MountedEditor {
  const oneLine = setup.language === 'path'
  const scripted = setup.language === 'javascript' || setup.language === 'typescript' || setup.language === 'json'
  const view = new EditorView({
    parent: setup.parent,
    state: EditorState.create({
      doc: setup.text,
      extensions: [
        theme,
        EditorView.theme({ '.cm-content': { minHeight: `${setup.minHeightPx}px` } }),
        languageExtension(setup.language),
        EditorState.readOnly.of(setup.parent.closest('fieldset:disabled') !== null),
        drawSelection(),
        bracketMatching(),
        closeBrackets(),
        indentOnInput(),
        indentUnit.of('  '),
        EditorState.tabSize.of(2),
        EditorView.lineWrapping,
        tooltips({ position: 'fixed', parent: document.body }),
        autocompletion({ override: [(context) => complete(context, setup)], icons: false, activateOnTypingDelay: 60 }),
        linter((shown) => lint(shown, setup), {
          delay: 300,
          needsRefresh: ({ transactions }) => transactions.some(({ effects }) => effects.some((effect) => effect.is(lookAgain))),
        }),
        ...(setup.placeholder === undefined ? [] : [placeholder(setup.placeholder)]),
        ...(oneLine ? [EditorState.transactionFilter.of((change) => (change.newDoc.lines > 1 ? [] : change))] : []),
        keymap.of([
          { key: 'Tab', run: acceptCompletion },
          { key: 'Escape', run: (shown) => scripted && letTabLeave(shown) },
          ...closeBracketsKeymap,
          ...completionKeymap,
          ...standardKeymap,
          ...(scripted ? [indentWithTab] : []),
        ]),
        EditorView.contentAttributes.of({
          'aria-label': setup.label,
          ...(setup.describedBy === undefined ? {} : { 'aria-describedby': setup.describedBy }),
          ...(oneLine ? { 'aria-multiline': 'false' } : {}),
        }),
        EditorView.updateListener.of((update) => {
          if (update.focusChanged && update.view.hasFocus) setup.onFocus()
          if (update.docChanged && !update.transactions.some((one) => one.annotation(fromOutside)))
            setup.onChange(update.state.doc.toString())
        }),
      ],
    }),
  })
  return {
    setText(text) {
      if (view.state.doc.toString() === text) return
      const head = Math.min(view.state.selection.main.head, text.length)
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert: text },
        selection: { anchor: head },
        annotations: fromOutside.of(true),
      })
    },
    write(text, whole) {
      const { from, to } = whole ? { from: 0, to: view.state.doc.length } : view.state.selection.main
      view.dispatch({ changes: { from, to, insert: text }, selection: { anchor: from + text.length }, userEvent: 'input.paste' })
    },
    check() {
      view.dispatch({ effects: lookAgain.of(null) })
      forceLinting(view)
    },
    setInvalid(invalid) {
      view.dom.toggleAttribute('data-invalid', invalid)
      if (invalid) view.contentDOM.setAttribute('aria-invalid', 'true')
      else view.contentDOM.removeAttribute('aria-invalid')
    },
    focus: () => view.focus(),
    destroy: () => view.destroy(),
  }
}

function languageExtension(language: EditorLanguage): Extension {
  if (language === 'javascript') return new LanguageSupport(javascriptLanguage)
  if (language === 'typescript') return new LanguageSupport(typescriptLanguage)
  return streamOf(language) ?? []
}

function complete(context: CompletionContext, { suggest }: EditorSetup): CompletionResult | null {
  const found = suggest(context.state.sliceDoc(0, context.pos))
  if (!found) return null
  // Nothing typed yet: only when asked, by Ctrl-Space or a sign such as “.”.
  const typed = context.pos > found.from
  const sign = /[.[$:{]$/.test(context.state.sliceDoc(Math.max(0, context.pos - 1), context.pos))
  if (!typed && !context.explicit && !sign) return null
  return {
    from: found.from,
    options: found.options.map(({ label, insert = label, detail, info, kind }, index) => ({
      label,
      ...(detail === undefined ? {} : { detail }),
      ...(info === undefined ? {} : { info }),
      type: kind,
      boost: -index,
      apply: (view, _, from, to) => {
        const rest = view.state.sliceDoc(to, to + 2)
        // What the bracket keys closed already is not closed twice.
        const text = insert.endsWith('}}') && rest === '}}' ? insert.slice(0, -2) : insert
        view.dispatch({ changes: { from, to, insert: text }, selection: { anchor: from + text.length }, userEvent: 'input.complete' })
        if (insert.endsWith('}}') && rest === '}}') view.dispatch({ selection: { anchor: from + text.length + 2 } })
        if (kind === 'property') startCompletion(view)
      },
    })),
    validFor: /^[\w$]*$/,
  }
}

function lint(view: EditorView, { language, issues }: EditorSetup) {
  const length = view.state.doc.length
  return [...issues(), ...syntaxIssues(language, view.state)].map(({ from, to, message }) => ({
    from: Math.min(from, length),
    to: Math.min(to, length),
    severity: 'error' as const,
    message,
  }))
}

const LEAVING_MS = 2000
const escapedAtMs = new WeakMap<EditorView, number>()

/** Escape lets the next Tab leave an editor in which Tab indents; pressed again it goes back to the canvas, as in every field. */
function letTabLeave(view: EditorView): boolean {
  if (completionStatus(view.state) !== null) return false
  const before = escapedAtMs.get(view) ?? 0
  const nowMs = Date.now()
  escapedAtMs.set(view, nowMs)
  return nowMs - before > LEAVING_MS && temporarilySetTabFocusMode(view)
}
