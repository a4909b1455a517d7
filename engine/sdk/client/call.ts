/** Options of one call. */
export interface CallOptions {
  /** Aborts the call, which then rejects with the signal’s reason. */
  signal?: AbortSignal | undefined
  /** Overrides the client’s timeout. */
  timeoutMs?: number | undefined
}

/** The arguments of an operation. `input` may be left out if none of its parts is required. */
export type CallArguments<Input> =
  Record<string, never> extends Input ? [input?: Input, options?: CallOptions] : [input: Input, options?: CallOptions]

export type Call<Input, Reply> = (...args: CallArguments<Input>) => Promise<Reply>
