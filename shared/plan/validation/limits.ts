/** Per-client limits. String lengths are in UTF-16 code units. */

/** Fits the first sync of a long plan with years of history. */
export const MAX_FRAME_BYTES = 16 * 1024 * 1024
/** For read-only connections: fits a state vector or a long plan's delete set. */
export const MAX_READER_FRAME_BYTES = 4 * 1024 * 1024
/** A browser opens one socket per tab. */
export const MAX_SOCKETS_PER_SESSION = 16
/** Per-user socket and exchange limits are this multiple of the per-session ones. */
export const MAX_DEVICES = 4
/** Fits 500 delegates on two devices each, all loading the frozen text: a large response also counts. */
export const MAX_SOCKETS_PER_PLAN = 2_500
/** For live updates. A whole pasted plan is smaller. */
export const MAX_UPDATE_BYTES = 1024 * 1024
/** Send buffer limit. A slower reader is disconnected and resyncs. */
export const MAX_UNSENT_BYTES = 4 * 1024 * 1024
/** One awareness state as JSON. */
export const MAX_AWARENESS_BYTES = 2 * 1024
/** Entries read from one awareness frame. */
export const MAX_AWARENESS_ENTRIES = 1_000
/** Per connection. Carets move with typing, and y-websocket echoes every frame it receives. */
export const MAX_AWARENESS_PER_SECOND = 60
/** New Yjs clocks in one update. */
export const MAX_CLOCKS_PER_UPDATE = 1_000_000
/** Each reload while offline adds a client id. */
export const MAX_CLIENTS_PER_UPDATE = 10_000
/** Per user and day. Client ids stay in the document forever. */
export const MAX_NEW_CLIENT_IDS = 500
/** Default disk quota per user. */
export const MAX_MIB_PER_DAY = 256
/** A writer's share of one plan's record: about 20,000 comments or reports. */
export const MAX_RECORD_MIB_PER_WRITER = 32
/** Anybody else's share: about 2,500 comments. */
export const MAX_RECORD_MIB_PER_PERSON = 4
/** The share of all guests together, and that of all delegates and readers. */
export const MAX_RECORD_MIB_PER_GROUP = 32
/** Frames in one HTTP exchange request. */
export const MAX_EXCHANGE_FRAMES = 16
/** Per session: enough for typing in a few tabs. */
export const MAX_EXCHANGES_PER_MINUTE = 240
/** Versions saved or named per user. Each is expensive to materialise. */
export const MAX_VERSIONS_PER_MINUTE = 30
/** Fits about 150,000 client ids. */
export const MAX_VECTOR_BYTES = 1024 * 1024
/** The slowest link that timeouts allow for: a shared 2G connection. */
export const MIN_BYTES_PER_SECOND = 2 * 1024
/** A JSON request body. */
export const MAX_JSON_BYTES = 1024 * 1024
/** A larger body, not counting the text of its strings: enough for the largest event in an envelope. */
export const MAX_STRUCTURE_BYTES = MAX_JSON_BYTES + 16 * 1024
/** An unauthenticated request body: a link token and two names. */
export const MAX_ANONYMOUS_BODY_BYTES = 4 * 1024
export const MAX_IMPORT_BYTES = 10 * 1024 * 1024
/** Table rows, goals and items in a Word or Excel file, which is built in memory. A large plan has a few hundred. */
export const MAX_EXPORT_ROWS = 5_000
/** Characters that one draft of suggestions adds. A long plan has fewer in all. */
export const MAX_SUGGESTED_LENGTH = 50_000
export const MAX_COMMENT_LENGTH = 4_000
export const MAX_NAME_LENGTH = 60
/** Fits the membership of a large union. */
export const MAX_INVITE_USES = 5_000
/** Names added in one request. */
export const MAX_ROSTER_NAMES = 500
/** Failed link lookups per address. */
export const MAX_FAILED_ATTEMPTS_PER_MINUTE = 10
/** Requests to be let in, per address. A meeting room may share one. */
export const MAX_JOIN_REQUESTS_PER_MINUTE = 20
/** Per committee: this many without an invitation, and as many with one, so that strangers cannot crowd those out. */
export const MAX_WAITING_REQUESTS = 100
/** How long a request waits for an answer, and an approval for its device. */
export const JOIN_REQUEST_MS = 48 * 3600 * 1000
/** Device links created per user. Each adds a permanent journal entry. */
export const MAX_LOGINS_PER_MINUTE = 10
