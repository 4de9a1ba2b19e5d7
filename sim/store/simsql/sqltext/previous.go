package sqltext

// AsksAboutPrevious matches a statement that asks MySQL for the row count or the warnings of the statement before it.
// It takes an outline or a text, which includes the body of a routine.
var AsksAboutPrevious = NewPattern(`(?i)\bROW_COUNT\s*\(|@@(\w+\.)?(WARNING|ERROR)_COUNT\b|^SHOW\b.*\b(WARNINGS|ERRORS)\b|\bGET\s+DIAGNOSTICS\b`)
