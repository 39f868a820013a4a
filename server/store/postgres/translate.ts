const SQLITE_ONLY = /^-- sqlite only\r?\n[^;]*;/gm
const POSTGRES_ONLY = /^-- postgres: /gm
const COMMENT_STRING_OR_WORD = /--.*|'[^']*'|"[^"]*"|WITHOUT ROWID|\w+/g
const FOREIGN_KEY = /REFERENCES \w+ ?\([^)]+\)(?: ON DELETE (?:CASCADE|SET NULL))?/g
const ACCESS_TRIGGER =
  /CREATE TRIGGER ([^;]+? ON \w+)(?:\s+WHEN ([^;]+?))?\s+BEGIN UPDATE meta [^;]+'standings'; END;/g

const WORDS = new Map([
  ['INTEGER', 'BIGINT'],
  ['REAL', 'DOUBLE PRECISION'],
  ['BLOB', 'BYTEA'],
  // Sorts by code point, as SQLite does.
  ['TEXT', 'TEXT COLLATE "C"'],
  ['WITHOUT ROWID', ''],
  ['user', '"user"'],
])

/**
 * The PostgreSQL form of a migration written for SQLite. Where that is not enough, `-- postgres: STATEMENT;` adds a
 * statement and `-- sqlite only` skips the next.
 */
export const translateMigration = (sqlite: string): string =>
  sqlite
    .replace(SQLITE_ONLY, '')
    .replace(POSTGRES_ONLY, '')
    .replace(COMMENT_STRING_OR_WORD, (token) => WORDS.get(token) ?? token)
    // A bulk copy defers them, and so needs no table order.
    .replace(FOREIGN_KEY, '$& DEFERRABLE')
    .replace(
      ACCESS_TRIGGER,
      // Deferred, so that the counter's row is locked only during the commit.
      (_all, head: string, condition: string | undefined) =>
        `CREATE CONSTRAINT TRIGGER ${head} INITIALLY DEFERRED
         FOR EACH ROW WHEN (${condition ?? 'true'}) EXECUTE FUNCTION count_access_change();`,
    )
