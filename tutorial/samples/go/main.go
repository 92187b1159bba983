package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	client := redis.NewClusterClient(&redis.ClusterOptions{
		Addrs: []string{"127.0.0.1:7000", "127.0.0.1:7001", "127.0.0.1:7002"}, // (1)

		MaxRedirects:    60,                     // (2)
		MinRetryBackoff: 500 * time.Millisecond, // (2)
		MaxRetryBackoff: time.Second,            // (2)
		ReadTimeout:     5 * time.Second,        // (3)
		DialTimeout:     time.Second,            // (3)
		// Reload the slot map regularly, so that a retry finds the new master.
		ClusterStateReloadInterval: 2 * time.Second,
	})

	for n := 0; ; n++ {
		key := fmt.Sprint("user:", n)
		reply, err := client.Set(context.Background(), key, "Ada", 0).Result()
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(n, reply)
		time.Sleep(100 * time.Millisecond)
	}
}
