import type { CodeGroup } from './entry'

/** Errors of operators, and of the connection between their nodes and an installation. They are listed with the server’s errors. */
export const nodeConnectionCodes: CodeGroup['codes'] = {
  operator_in_use: {
    title: 'A deployment still needs the operator',
    cause:
      'A deployment that is not closed still lists this operator, either in its settings or among its signers on a chain. Without the operator’s node, the deployment could have too few signers.',
    remedy:
      'Have the owners replace the operator and wait until the new operators are registered on chain. Alternatively, close those deployments.',
  },
  operators_not_ready: {
    title: 'Too few operators can run the deployment',
    cause:
      'Too many operators cannot run this workflow, and the message says why for each. An operator may be unknown here, or may never have connected. Its node may lack a secret, a brick version or an RPC URL. The node’s policy may also refuse the owner, a host or the number of requests.',
    remedy:
      'Ask those operators to add what their nodes lack, or name others. An admin adds an operator on the Operators page or with phat operators add.',
  },
  node_unknown: {
    title: 'The node is not an operator here',
    cause:
      'The installation does not know the node’s address. No admin has added it, and it has no active deposit in the installation’s open pool. A key that has left the pool may connect only while a deployment needs it.',
    remedy: 'Send the address from phat node status to an admin, or join the pool with phat node join-pool. The node keeps trying.',
  },
  node_signature_invalid: {
    title: 'The node’s request is not signed correctly',
    cause: 'The signature is missing or malformed, or the body is not the one that was signed.',
    remedy: 'Make the proxy pass the body and the headers Authorization and Content-Digest unchanged.',
  },
  node_clock_off: {
    title: 'The node’s clock is wrong',
    cause: 'The time of the request is more than 60 seconds from the installation’s clock. The message gives the offset.',
    remedy: 'Set the clocks of both machines with NTP.',
  },
  node_request_replayed: {
    title: 'The poll was already received',
    cause:
      'Each request in which a node asks for work must have a later timestamp than the one before. The request was repeated, the node’s clock was set back, or two nodes run with one key.',
    remedy:
      'A node recovers from this by itself. If the error repeats, check whether a second node uses the same key, and stop it. Two nodes with one key can sign conflicting reports.',
  },
  node_instance_mismatch: {
    title: 'The node serves another installation',
    cause: 'The URL that the node connects to now leads to a different installation than before.',
    remedy: 'Check --at. The node then connects as a guest, so that owners can recover their deployments.',
  },
  node_protocol_unsupported: {
    title: 'The node’s version is not supported',
    cause:
      'The versions of the node and the installation are too far apart. An installation serves nodes of its own release and of the previous one.',
    remedy: 'Upgrade the older of the two. Upgrade an installation before its nodes.',
  },
  node_request_invalid: {
    title: 'The node’s request is malformed',
    cause: 'The node’s request for work, or its answer to a task, does not have the format that the installation expects.',
    remedy: 'Run an unmodified node of the installation’s version.',
  },
  node_message_too_large: {
    title: 'A message to or from a node is too large',
    cause:
      'A message between the installation and a node is too large. A node’s request for work may be up to 256 kB, and a task for the node may be up to 16 MB. The node’s answer is limited to 2 MB plus eight times the workflow’s limit for responses, and never exceeds 24 MB. A proxy may have a lower limit.',
    remedy: 'Request less data from the workflow’s sources, or raise the proxy’s limit for request bodies.',
  },
  node_rate_limited: {
    title: 'The node sends too much',
    cause: 'One node may send 150 requests a second to a web process, and every 100 kB that it sends counts as one extra request.',
    remedy: 'The node retries with backoff. If this persists, give its operator fewer deployments.',
  },
  node_answer_invalid: {
    title: 'The node’s answer is malformed',
    cause: 'The answer does not match the schema of its task. The run goes on as if that member had refused.',
    remedy: 'Ask the operator to run an unmodified node of the installation’s version.',
  },
  tzdata_differs: {
    title: 'Nodes have different time zone data',
    cause: 'The workflow uses a time zone, and its nodes and the installation run releases with different versions of the rules.',
    remedy: 'Have the installation and all nodes upgraded to the same release.',
  },
  copy_incomplete: {
    title: 'A node’s copy of a deployment is incomplete',
    cause:
      'The node keeps a copy of the deployment for recovery, but that copy lacks the workflow’s newest state or its Substrate account.',
    remedy: 'Let the deployment run once.',
  },
  handover_pending: {
    title: 'The operators do not control the targets yet',
    cause:
      'The new operators are not registered on every chain yet, or the deployment’s Substrate account is still being created. If the installation is lost now, a recovery on another one may not be able to complete that step.',
    remedy: 'Keep the installation, the operators and any former operators running until the handover is on chain.',
  },
  chain_not_recoverable: {
    title: 'The chain would be lost with the installation',
    cause: 'The deployment writes to a local chain that is stored in the installation’s data folder. Nodes keep no copy of it.',
    remedy: 'Make backups, or deploy to a chain that runs separately.',
  },
  node_task_invalid: {
    title: 'The node cannot read a task',
    cause: 'The installation sent a task that does not match the node’s schema, usually because it is newer than the node.',
    remedy: 'Upgrade the node to the installation’s version.',
  },
  installation_unreachable: {
    title: 'The node cannot reach its installation',
    cause: 'The connection failed or timed out, or a proxy responded with an error.',
    remedy: 'The node keeps trying. Check the URL and the network, and that proxies allow a request to stay open for 25 seconds.',
  },
  installation_reply_invalid: {
    title: 'The reply is not from an installation',
    cause: 'The URL redirects, or its reply is too large or does not match the node protocol. A node follows no redirects.',
    remedy: 'Check that --at is the installation’s URL, with https and any base path.',
  },
}
