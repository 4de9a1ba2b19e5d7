package trace

import "cmp"

var products = map[string]string{
	"redis": "Redis", "postgres": "PostgreSQL", "mysql": "MySQL", "sqlite": "SQLite",
	"zookeeper": "ZooKeeper", "consul": "Consul",
}

// Product returns a store's name as prose spells it.
func Product(store string) string { return cmp.Or(products[store], store) }
