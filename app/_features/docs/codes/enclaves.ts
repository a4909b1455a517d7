import type { CodeGroup } from './entry'

const REPRODUCE = 'Ask the operator to run what the policy names. Add a measurement to the policy only after you have reproduced it.'

/** Errors of nodes in enclaves, and of their quotes. */
export const enclaveCodes: CodeGroup = {
  id: 'enclaves',
  title: 'Nodes in enclaves',
  text: 'An owner can require that operators’ nodes run in Intel TDX. That is experimental, and has not been tested on hardware.',
  codes: {
    enclave_quote: {
      title: 'The quote does not verify',
      cause:
        'The quote is malformed, a signed byte of it or of its collateral was changed, or its certificates do not lead to Intel’s root. A node’s quote is also refused if it is not from Intel TDX.',
      remedy: 'Use an unchanged quote, and the collateral for its processor.',
    },
    enclave_collateral: {
      title: 'Intel’s collateral is not available',
      cause:
        'A quote is verified with collateral, which is Intel’s signed revocation lists and ratings. It could not be fetched, is malformed or for another processor, was issued after the time of the check, or has parts that were never valid together.',
      remedy: 'Try again later, and check this machine’s clock. Set PHAT_COLLATERAL_URL to another service, or pass --collateral.',
    },
    enclave_collateral_expired: {
      title: 'Intel’s collateral has expired',
      cause: 'Collateral is valid for about 30 days. Newer collateral may rate the machine lower, or revoke it.',
      remedy: 'Fetch current collateral. To see an old rating of a single quote, run phat verify --quote with --time.',
    },
    enclave_debug: {
      title: 'The enclave runs in debug mode',
      cause: 'Debug mode or profiling is on, so the machine’s host can inspect the node.',
      remedy: 'Start the machine without debug mode and profiling.',
    },
    enclave_revoked: {
      title: 'Intel does not rate the machine',
      cause: 'Intel has revoked the machine, or its firmware is below every level that Intel lists.',
      remedy:
        'Keep the old node running, because an update can lose its key. Start a new node on an updated machine, replace all affected operators in one version, and rotate sealed secrets.',
    },
    enclave_outdated: {
      title: 'Intel does not rate the machine as up to date',
      cause: 'The machine’s status is not UpToDate. That blocks new versions and new seals, but stops no running deployment.',
      remedy:
        'Keep the old nodes running, because an update can lose a node’s key. Have new nodes started on updated machines, and replace all outdated operators in one version. Rotate sealed secrets in that version.',
    },
    enclave_log: {
      title: 'The event log is invalid',
      cause: 'dstack’s event log is malformed, has version 2, lacks an event of the boot, or does not lead to the quote’s register RTMR3.',
      remedy: 'Use the log that the guest agent returned with this quote, and do not set event_log_version in app-compose.json.',
    },
    enclave_key: {
      title: 'The quote is for another node',
      cause: 'The quote does not contain the hash of this operator’s address and sealing key.',
      remedy: 'Compare the operator’s address with the one in its node’s log. If they match, the installation has changed the quote.',
    },
    enclave_program: {
      title: 'The program is not in the policy',
      cause:
        'The SHA-256 hash of the node’s app-compose.json is not among the policy’s programs. For a single quote, the file’s appCompose is not the program that was measured.',
      remedy: REPRODUCE,
    },
    enclave_system: {
      title: 'The system is not in the policy',
      cause: 'The machine’s firmware, size or operating system differs from each of the policy’s systems.',
      remedy: REPRODUCE,
    },
    enclave_key_provider: {
      title: 'The key provider is not the policy’s',
      cause: 'Another provider releases the key of the node’s disk. Only dstack’s local provider and a KMS are supported.',
      remedy: REPRODUCE,
    },
    enclave_missing: {
      title: 'The node does not run in an enclave',
      cause: 'The deployment’s terms have an enclave policy, but this operator’s node has reported no quote.',
      remedy: 'Name only operators that start their nodes with --enclave, or remove the policy with phat deploy --enclave off.',
    },
    enclave_quorum: {
      title: 'Too few signers are shown to run in enclaves',
      cause:
        'Evidence is published only if a quorum of each report’s signers has quotes that meet the policy. The message names the others. Usually, Intel’s collateral has not been fetched yet.',
      remedy:
        'Wait for the retry. If that does not help, read the engine’s log, and check PHAT_COLLATERAL_URL. If a node does not meet the policy, replace its operator.',
    },
    enclave_agent: {
      title: 'The guest agent gave no quote',
      cause: 'The node could not reach dstack’s guest agent at the socket given with --enclave, or the response has no TDX quote.',
      remedy: 'Start the node in an Intel TDX machine under dstack, and mount the agent’s socket into its container.',
    },
  },
}
