/** What an audit entry records besides who did what. It must never contain a secret, an RPC URL or a graph. */
export interface AuditDetails {
  /** The workflow, deployment or run, if the request’s path does not name it. */
  subject?: string | null
  /** Replaces the operation’s title. Such an entry is never merged with others. */
  title?: string
  name?: string
  detail?: string
}

/** What `describe` can ask the server about the request. */
export interface AuditContext {
  signedInOwner: () => Promise<string | null>
}

/** How an operation appears in the audit log. app/_server/team/audit.ts writes the entries. */
export interface AuditRule<Call = unknown, Reply = unknown> {
  title: string
  describe?(call: Call, reply: Reply, context: AuditContext): AuditDetails | Promise<AuditDetails>
  /** The operation can repeat every few seconds, so its repetitions share one entry. */
  isFrequent?: true
  /** The action happens on a chain or on nodes, which the database cannot roll back. It gets no transaction, and its entry comes afterwards. */
  isExternal?: true
}

/** Records the whole request body, so it only suits settings without secrets. */
export const describeBody = ({ body }: { body: object }): AuditDetails => ({ detail: JSON.stringify(body) })
