import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

/**
 * The code editor’s styles, built from our design tokens so that they follow the theme. Literals have their type’s colour, as on ports and
 * wires.
 */
export const theme = [
  EditorView.theme({
    '&': {
      fontSize: 'var(--text-xs)',
      color: 'var(--ink)',
      backgroundColor: 'var(--field)',
      border: '1px solid var(--line-strong)',
      borderRadius: 'var(--radius-2)',
    },
    // The tooltips’ container at the end of the body has this theme too, and a border would make the page scroll.
    '&:not(.cm-editor)': { border: 'none' },
    '&:hover': { borderColor: 'var(--line-field)' },
    '&.cm-focused': { outline: 'none', borderColor: 'var(--accent)', boxShadow: 'var(--ring-selected)' },
    '&[data-invalid]': { borderColor: 'var(--state-bad)' },
    '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: 'var(--leading)', overflow: 'auto', maxHeight: '20rem' },
    '.cm-content': { padding: '6px 0', caretColor: 'var(--ink)' },
    '.cm-line': { padding: '0 8px' },
    '.cm-cursor': { borderLeftColor: 'var(--ink)' },
    '.cm-placeholder': { color: 'var(--ink-3)' },
    '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
      backgroundColor: 'var(--accent-line)',
    },
    '&.cm-focused .cm-matchingBracket': {
      backgroundColor: 'var(--accent-soft)',
      outline: '1px solid var(--accent-line)',
    },
    '&.cm-focused .cm-nonmatchingBracket': { backgroundColor: 'var(--state-bad-soft)' },
    '.cm-lintRange-error': { backgroundImage: 'none', textDecoration: 'underline wavy var(--state-bad)', textUnderlineOffset: '3px' },
    '.cm-lintRange-warning': { backgroundImage: 'none', textDecoration: 'underline wavy var(--state-warn)', textUnderlineOffset: '3px' },
    '.cm-lintPoint-error:after': { borderBottomColor: 'var(--state-bad)' },
    '.cm-tooltip': {
      zIndex: 'var(--z-toast)',
      border: '1px solid var(--line)',
      borderRadius: 'var(--radius-3)',
      backgroundColor: 'var(--raised)',
      color: 'var(--ink)',
      boxShadow: 'var(--shadow-2)',
      overflow: 'hidden',
    },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)', fontSize: 'var(--text-xs)', maxHeight: '14rem' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 8px', display: 'flex', gap: '12px', alignItems: 'baseline' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--hover)', color: 'var(--ink)' },
    '.cm-completionMatchedText': { textDecoration: 'none', color: 'var(--accent)' },
    '.cm-completionDetail': { marginLeft: 'auto', fontStyle: 'normal', color: 'var(--ink-3)', fontSize: 'var(--text-2xs)' },
    '.cm-tooltip.cm-completionInfo': {
      padding: '6px 10px',
      maxWidth: '16rem',
      fontFamily: 'var(--font-sans)',
      fontSize: 'var(--text-xs)',
      color: 'var(--ink-2)',
    },
    '.cm-diagnostic': { padding: '6px 10px', borderLeft: 'none', fontSize: 'var(--text-xs)', maxWidth: '20rem' },
    '.cm-tooltip.cm-tooltip-lint': { overflow: 'hidden' },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: [tags.number, tags.integer, tags.float], color: 'var(--type-decimal)' },
      { tag: [tags.string, tags.special(tags.string), tags.regexp], color: 'var(--type-text)' },
      { tag: [tags.bool, tags.null], color: 'var(--type-bool)' },
      { tag: [tags.keyword, tags.operatorKeyword, tags.controlKeyword, tags.definitionKeyword, tags.typeName], color: 'var(--type-json)' },
      { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: 'var(--type-price)' },
      { tag: [tags.propertyName, tags.variableName], color: 'var(--ink)' },
      { tag: [tags.comment, tags.lineComment, tags.blockComment], color: 'var(--ink-3)' },
      // Operators and brackets need separate rules despite their equal colour. If they share one span, Chromium inserts the next character
      // before both.
      { tag: tags.operator, color: 'var(--ink-2)' },
      { tag: [tags.punctuation, tags.bracket], color: 'var(--ink-2)' },
      { tag: tags.invalid, color: 'var(--state-bad)' },
    ]),
  ),
]
