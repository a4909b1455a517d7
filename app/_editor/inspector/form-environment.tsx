'use client'
import { createContext, type ReactNode, useContext } from 'react'
import type { Problem } from '../state/problems'
import type { ValueLocation } from './value-location'

/** A field into which a reference to a clicked value can be inserted. The field that was used last is the target. */
export interface InsertTarget {
  /** The field’s title. */
  title: string
  take: (valueLocation: ValueLocation) => void
}

/** Remembers which field a clicked value goes into. */
export class InsertTargets {
  #current: InsertTarget | undefined
  readonly #listeners = new Set<() => void>()

  readonly get = (): InsertTarget | undefined => this.#current
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
  /** Makes a field the target. With `first`, it does so only if there is no target yet. */
  offer(target: InsertTarget, { first = false } = {}): void {
    if (first && this.#current) return
    this.#change(target)
  }
  /** Unregisters a field that has been removed. */
  withdraw(target: InsertTarget): void {
    if (this.#current === target) this.#change(undefined)
  }
  #change(next: InsertTarget | undefined): void {
    if (next === this.#current) return
    this.#current = next
    for (const listener of this.#listeners) listener()
  }
}

/** What widgets may know about their brick’s inputs, data and diagnostics. Outside the editor, it is empty. */
export interface FormEnvironment {
  /** The type of each wired input: the type that it receives, or else the type that it accepts. */
  inputs: Readonly<Record<string, string>>
  /** The value of each input and output in the last dry run. `notes` has the results for the choices in the settings. */
  seen: { inputs: Readonly<Record<string, unknown>>; outputs: Readonly<Record<string, unknown>>; notes?: Readonly<Record<string, string>> }
  diagnostics: readonly Problem[]
  targets: InsertTargets | undefined
  /** The SS58 prefix of the workflow’s Substrate chains, if they have exactly one. */
  ss58Prefix?: number | undefined
}

const EMPTY_ENVIRONMENT: FormEnvironment = { inputs: {}, seen: { inputs: {}, outputs: {} }, diagnostics: [], targets: undefined }

const FormEnvironmentContext = createContext<FormEnvironment>(EMPTY_ENVIRONMENT)

/** Provides the {@link FormEnvironment} to the widgets inside it. */
export function FormEnvironmentProvider({ environment, children }: { environment: FormEnvironment; children: ReactNode }) {
  return <FormEnvironmentContext value={environment}>{children}</FormEnvironmentContext>
}

/** Returns the {@link FormEnvironment} of a widget. */
export const useFormEnvironment = (): FormEnvironment => useContext(FormEnvironmentContext)
