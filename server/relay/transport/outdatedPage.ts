import { SCHEMA_VERSION, TEXT_SCHEMA } from '#shared/text/schema.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'

/**
 * The schema of a page that knows the text, but would misapply stored changes or read a draft differently. It is
 * read-only until it reloads, and gets no text: if it synced, its backlog would be refused and set aside.
 */
export const OUTDATED_PAGE = -1

/** A page has a session. A program has a token, and only needs to know the text. */
export const schemaFor = (session: string, offered: number | null): number | null =>
  offered !== null && offered >= TEXT_SCHEMA && offered < SCHEMA_VERSION && !isTokenSession(session)
    ? OUTDATED_PAGE
    : offered
